using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>compact RUN…</c>: makes the disks of stored runs smaller, or restores them.</summary>
internal static class CompactCommand
{
    private const string Summary = "Make the disks of stored runs smaller without losing a byte, as new runs do by themselves. "
        + "With --undo, restore the original files for other tools.";

    public static Command Create()
    {
        var folders = new Argument<string[]>("run")
        {
            Description = "Folders of finished runs, for example store/latest.",
            Arity = ArgumentArity.OneOrMore,
        };
        var undo = new Option<bool>("--undo") { Description = "Restores every file of the disks to its original place and length." };
        var command = new Command("compact", Summary) { folders, undo };
        command.SetAction((parsed, stop) => Task.FromResult(
            Run(parsed.GetRequiredValue(folders), parsed.GetValue(undo), parsed.InvocationConfiguration.Output, stop)));
        return command;
    }

    private static int Run(string[] folders, bool undo, TextWriter output, CancellationToken stop)
    {
        if (folders.FirstOrDefault(folder => folder.Length == 0 || !File.Exists(new RunFolder(folder).Plan)) is { } wrong)
            throw new BadInputException($"{wrong} is not a run: there is no plan.json. Name the folder of a run, for example store/latest.");
        foreach (var folder in folders)
        {
            var run = new RunFolder(Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)));
            var before = FolderSize.Format(FolderSize.Measure(run.Root));
            if (undo)
                RunCompaction.Restore(run, stop);
            else
                RunCompaction.Compact(run, stop);
            output.WriteLine(
                PrintableText.Of($"{folder}: {before} before, {FolderSize.Format(FolderSize.Measure(run.Root))} now"));
        }

        return ExitCode.Valid;
    }
}
