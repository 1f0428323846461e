using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Archives;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>judge DIRECTORY</c>: judges a stored run again, also one that was cut off.</summary>
internal static class JudgeCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new Argument<string>("directory") { Description = "Folder of a stored run, for example store/latest." };
        var (archive, known, verbose) = (new ArchiveOption(), new KnownIssueOptions(), RunEnding.CreateVerboseOption());
        var command = new Command("judge", "Check a stored run again, including one that was interrupted.") { directory, archive, verbose };
        foreach (var option in known.All)
            command.Add(option);
        command.SetAction(async (parsed, cancel) =>
        {
            var folder = new RunFolder(Path.TrimEndingDirectorySeparator(Path.GetFullPath(parsed.GetRequiredValue(directory))));
            var issues = known.Read(parsed);
            var ending = new RunEnding(folder, faults, issues, parsed.InvocationConfiguration.Output)
            {
                Archive = archive.Read(parsed),
                IsVerbose = parsed.GetValue(verbose),
            };
            using var inUse = RunLock.Share(folder);
            var verdict = await ending.JudgeAsync(cancel);
            await ending.PrintAsync();
            return issues.Policy.Decide(verdict).ExitCode;
        });
        return command;
    }
}
