using System.CommandLine;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>approve DIRECTORY</c>: writes the approval lines that a stored comparison lacks.</summary>
internal sealed class ApproveCommand
{
    private const string Summary = "Accept the intended changes of a stored comparison: write every missing line to "
        + "the file of approved changes, and remove the lines that have expired. It needs no node.";

    private const string Details = """
        It also writes the lines of a bug that only changes an answer, so read them before you commit them.
        Exit codes: 0 all changes are approved, 1 something is broken or needs --looser.
        """;

    private readonly RunArgument _result = new(
        "The folder of a campaign, of merged shards, of twins or of a proof; a CI artifact; or a lives.jsonl.gz.");

    private readonly ApprovalsOption _file = new("The file to write. [default: the project's]");

    private readonly Option<bool> _looser = new("--looser")
    {
        Description = "Also approves that the build accepts what the base refuses.",
    };

    private readonly KnownIssueOptions _known = new();

    public static DetailedCommand Create()
    {
        var approve = new ApproveCommand();
        var command =
            new DetailedCommand("approve", Summary, Details) { approve._result, approve._file, approve._looser };
        foreach (var option in approve._known.OfLists.Where(option => option.Name != "--accept-known"))
            command.Add(option);
        command.SetAction(approve.RunAsync);
        return command;
    }

    /// <summary>Refuses to mix comparisons, such as those of a store, since they test different changes.</summary>
    private static TwinReport Choose(List<TwinReport> reports, string path)
    {
        var differing = reports.Where(report => !report.Differences.IsEmpty)
            .DistinctBy(report => (string.Join('\n', report.ListApprovals()), report.FindBroken()?.Cause)).ToList();
        return (differing, reports) switch
        {
            ([_, _, ..], _) => throw new BadInputException(
                $"{path} holds {differing.Count} comparisons with different results: name the folder of one."),
            ([var only], _) => only,
            (_, [var first, ..]) => first,
            _ => throw new BadInputException(
                $"{path} holds no comparison of two builds: name the result of a run with --against."),
        };
    }

    /// <summary>The answers' doubts and protocols tell which of their lines have expired.</summary>
    private static TwinReport Decide(StoredComparison stored) => stored is { Lives: not null, Stored: { } whole }
        ? stored.Decide() with { Protocols = whole.Protocols, Doubts = whole.Doubts }
        : stored.Decide();

    private static void Write(string path, string text)
    {
        try
        {
            var target = File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName : null;
            AtomicFile.Write(target ?? Path.GetFullPath(path), stream => stream.Write(Encoding.UTF8.GetBytes(text)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"{ApprovalsOption.Flag} {path} cannot be written: name another file.", error);
        }
    }

    private static string[] Split(string text) => text.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        var (source, output) =
            (Path.GetFullPath(parsed.GetRequiredValue(_result)), parsed.InvocationConfiguration.Output);
        var path = parsed.GetValue(_file) ?? throw new BadInputException(
            $"no file of approved changes is named: add {_file.Name} FILE, or run this beside a jepsen.json.");
        var before = Path.Exists(path) ? OptionFile.Read(_file, path) : "";
        var (approved, bugs) = (new ApprovedChanges(path, before), _known.ReadForLives(parsed));
        using var scratch = TemporaryFolder.Create("artifact");
        var reports = (await StoredComparison.FindAsync(source, scratch, stop))
            .Select(folder => Decide(StoredComparison.Read(folder, bugs, approved)));
        var report = Choose([.. reports.Where(one => one.Baseline != TwinReport.Clear)], source);
        if (report.FindBroken() is { } broken)
        {
            Print($"Nothing was written, because this cannot be approved: {broken.Cause}. Fix it, and compare again.");
            return ExitCode.Invalid;
        }

        if (report.Differences.Any(one => report.Fails(one) && one.Line is null))
            throw new BadInputException($"{source} was written by an earlier release: compare again, then approve.");
        var (after, whole) =
            (approved.Update(report, parsed.GetValue(_looser)), approved.Update(report, addsLooser: true));
        var (added, removed) = (ListOnly(after, before), ListOnly(before, after));
        if (added.Count + removed.Count > 0)
            Write(path, before.Contains("\r\n", StringComparison.Ordinal) ? after.ReplaceLineEndings("\r\n") : after);
        removed.ForEach(line => Print($"- {line}"));
        added.ForEach(line => Print($"+ {line}"));
        if (report.Doubts is [var doubt, ..])
            Print($"The next comparison may find more, because this one is incomplete: {doubt}.");
        Print(added.Count + removed.Count == 0
            ? $"{path} is unchanged."
            : $"{path}: {TextLayout.Count(added.Count, "line")} written, {removed.Count} removed. Read and commit it.");
        if (ListOnly(whole, after) is not [_, ..] withheld)
            return ExitCode.Valid;
        withheld.ForEach(line => Print($"  {line}"));
        Print($"Not approved: the build accepts what the base refuses. If that is intended, add {_looser.Name}.");
        return ExitCode.Invalid;

        void Print(string line) => output.WriteLine(PrintableText.Of(line));

        static List<string> ListOnly(string own, string other) =>
            [.. Split(own).Except(Split(other), StringComparer.Ordinal)];
    }
}
