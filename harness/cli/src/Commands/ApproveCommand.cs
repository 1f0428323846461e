using System.CommandLine;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Approvals;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>approve DIRECTORY</c>: writes the approvals that a stored comparison lacks.</summary>
internal sealed class ApproveCommand
{
    private const string Summary = "Accept the intended changes of a stored comparison: write one file to the "
        + "folder of approved changes, and remove those that have expired. It needs no node.";

    private const string Details = """
        Read the new file and give its reason before you commit it.
        Exit codes: 0 all changes are approved, 1 something is broken or needs an option.
        """;

    /// <summary>The values of <c>errno</c> for a full disk and a used-up quota.</summary>
    private const int NoSpace = 28, NoQuota = 122;

    private readonly Argument<string?> _result = new("directory")
    {
        Description = "The folder of a campaign, of merged shards, of twins or of a proof; a CI artifact; or a "
            + "lives.jsonl.gz. [default: the last comparison]",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly ApprovalsOption _file =
        new("The folder to write to, or a file with a line for each change. [default: the project's]");

    private readonly Option<bool> _looser = new(ApprovalLine.LooserOption)
    {
        Description = "Also approves that the build accepts what the base refuses.",
    };

    private readonly Option<bool> _rejected = new(ApprovalLine.RejectedOption)
    {
        Description = "Also approves replies that a model rejects, or that lack a value which the base returns.",
    };

    private readonly KnownIssueOptions _known = new();

    public static DetailedCommand Create()
    {
        var approve = new ApproveCommand();
        var command = new DetailedCommand("approve", Summary, Details)
        {
            approve._result, approve._file, approve._looser, approve._rejected,
        };
        foreach (var option in approve._known.OfLists.Where(option => option.Name != "--accept-known"))
            command.Add(option);
        command.SetAction(approve.RunAsync);
        return command;
    }

    private static string[] Split(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns a line about each line that was added or removed.</summary>
    private static List<string> UpdateList(ApprovalPlace place, ApprovedChanges approved, string after)
    {
        var (old, now) = (approved.Files.SelectMany(file => file.Rows, (_, row) => row.Text).ToList(), Split(after));
        List<string> done =
        [
            .. old.Except([.. now, ""], StringComparer.Ordinal).Select(line => $"- {line}"),
            .. now.Except(old, StringComparer.Ordinal).Select(line => $"+ {line}"),
        ];
        if (done is not [])
            place.WriteList(after);
        return done;
    }

    private static void Print(ParseResult parsed, string line) =>
        parsed.InvocationConfiguration.Output.WriteLine(PrintableText.Of(line));

    private string FindSource(ParseResult parsed)
    {
        if (parsed.GetValue(_result) is { } typed)
        {
            return typed is "" || (typed is ['-', '-', ..] && !Path.Exists(typed))
                ? throw new BadInputException($"'{typed}' is neither an option nor a folder: name a result's folder.")
                : Path.GetFullPath(typed);
        }

        var project = ProjectOptions.FindSource(parsed);
        var last = LastComparison.Find([".", project?.Folder ?? "."], project?.Store ?? StoreLocation.Default);
        var time = File.GetLastWriteTime(Path.Combine(last, TwinReport.FileName));
        Print(parsed, $"The last comparison is {Path.GetRelativePath(".", last)}, of {time:yyyy-MM-dd HH:mm}.");
        return last;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        var place = _file.Find(parsed) ?? throw new BadInputException(
            $"no folder of approved changes is named: add {_file.Name} FOLDER, or run this beside a jepsen.json.");
        var earlier = place.Read().Lines.Select(line => line.Key).ToHashSet(StringComparer.Ordinal);
        var (source, bugs) = (FindSource(parsed), _known.ReadForLives(parsed));
        using var scratch = TemporaryFolder.Create("artifact");
        var folders = await StoredComparison.FindAsync(source, scratch, stop);
        using var held = await place.LockAsync(TimeProvider.System, stop);
        var approved = place.Read();
        var (report, harm) = ApprovalSource.Read(source, folders, scratch.Path, bugs, approved);

        // What another command has approved meanwhile is newer than this result.
        report = report with { ExpiredExamples = [.. report.ExpiredExamples.Where(earlier.Contains)] };
        if (harm is not null)
        {
            Print(parsed, $"Nothing was written, because this cannot be approved: {harm}. "
                + "Fix it, and compare again.");
            return ExitCode.Invalid;
        }

        if (report.Differences.Any(one => report.Fails(one) && one.Line is null))
            throw new BadInputException($"{source} was written by an earlier release: compare again, then approve.");
        var isAllowed = approved.ListMissing(report)
            .ToLookup(line => line.Option is not { } name || parsed.GetValue<bool>(name));
        var done = Write(parsed, place, approved, report, [.. isAllowed[true]]);
        done.ForEach(line => Print(parsed, line));
        if (report.Doubts is [var doubt, ..])
            Print(parsed, $"The next comparison may find more, because this one is incomplete: {doubt}.");
        var (added, removed) = (done.Count(line => line[0] == '+'), done.Count(line => line[0] == '-'));
        var (unit, advice) = place.Folder is null
            ? ("line", "Read and commit it.")
            : ("file", added == 0 ? "Commit that." : "Read what is new, give its reason, and commit it.");
        Print(parsed, added + removed == 0
            ? $"{approved.Path} is unchanged."
            : $"{approved.Path}: {TextLayout.Count(added, unit)} written, {removed} removed. {advice}");
        foreach (var same in isAllowed[false].GroupBy(line => line.Option, StringComparer.Ordinal))
        {
            foreach (var line in same)
                Print(parsed, $"  {(place.Folder is null ? line : ApprovalWords.Summarize(line, seen: null))}");
            Print(parsed, same.Key == _looser.Name
                ? $"Not approved: the build accepts what the base refuses. If that is intended, add {same.Key}."
                : $"Not approved: these replies seem wrong. If you have checked that they are right, add {same.Key}.");
        }

        return isAllowed.Contains(false) ? ExitCode.Invalid : ExitCode.Valid;
    }

    private List<string> Write(
        ParseResult parsed, ApprovalPlace place, ApprovedChanges approved, TwinReport report, List<ApprovalLine> added)
    {
        try
        {
            return place.Folder is { } folder
                ? new ApprovalFolder(folder, approved, report).Update(added, moved: () => NameInProject(folder))
                : UpdateList(place, approved, approved.Update(report, added));
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or ArgumentException or JsonException)
        {
            var remedy = error.HResult is NoSpace or NoQuota ? "Free some space" : "Correct that";
            throw new BadInputException(
                $"{approved.Path} cannot be written: {error.Message.TrimEnd('.')}. {remedy}, and repeat the command; "
                    + "no approval was lost.",
                error);
        }

        void NameInProject(string folder)
        {
            if (ProjectOptions.IsOnCommandLine(parsed, _file) || parsed.GetValue(_file) != place.List)
                return;
            var project = ProjectOptions.FindSource(parsed)!;
            var name = Path.GetRelativePath(project.Folder, folder);
            var before = File.ReadAllBytes(project.FullName);
            UserFile.Write(project.FullName, ProjectEditor.Replace(before, _file.Name[2..], name));
            Print(parsed, $"{project.FullName} now names the folder {name}.");
        }
    }
}
