using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Runs bug reproductions against a build and prints the results.</summary>
internal sealed class ReproSession(IReproducer build, TextWriter output, CancellationToken stop)
{
    private const string Unconfirmed = "This reproduction is not known to show the bug: confirm it with --against.";
    private const string Unproven = "To prove a fix, add --against OLD_BUILD. That also tests what it may have broken.";

    /// <summary>The suffix of verdict lines when the tested build is not the user's.</summary>
    public string Mark { get; init; } = "";

    public KnownIssueChoice Known { get; init; } = KnownIssueChoice.Nothing;

    /// <summary>The options that name the tested build and the known issues, for a printed command.</summary>
    public IReadOnlyList<string> BuildOptions { get; init; } = [];

    private static string Round(TimeSpan time) => $"about {Math.Max(1, (int)Math.Round(time.TotalMinutes))} min";

    public async Task<Verdict> TryOneAsync(KnownIssue issue)
    {
        Introduce(issue);
        var result = await build.ProvokeAsync(issue, stop);
        if (result.Verdict == Verdict.Valid && IsOpenBug(issue))
            PrintWrapped(issue.Reproduction?.Seen is null ? Unconfirmed : Unproven);
        return Conclude(issue, result);
    }

    /// <summary>
    /// Tries each bug, prints a table and returns the worst verdict, ignoring entries without a reproduction.
    /// </summary>
    public async Task<Verdict> TryAllAsync(IReadOnlyList<KnownIssue> issues)
    {
        var files = new ReproFiles(Known);
        var time = issues.Aggregate(TimeSpan.Zero, (sum, issue) => sum + files.Estimate(issue));
        PrintWrapped($"Trying {issues.Count} reproductions, for {Round(time)}. Ctrl-C shows the results so far.");
        var rows = new List<(KnownIssue Issue, ReproResult Result)>();
        foreach (var issue in issues)
            rows.Add((issue, await TryAmongOthersAsync(issue, $"[{rows.Count + 1}/{issues.Count}] ")));
        var cells =
            from row in rows
            let harm = PlainReproductions.Includes(row.Issue) ? "" : HarmOrder.Describe(row.Issue.MainHarm)
            let text = row.Result.Verdict switch
            {
                _ when row.Result is { Verdict: Verdict.Unknown } or { IsOtherFailure: true } => row.Result.Reason,
                Verdict.Valid when IsOpenBug(row.Issue) && row.Issue.Reproduction?.Seen is null => Unconfirmed,
                Verdict.Invalid when Known.Dropped.Contains(row.Issue.Id) => $"It is back. {row.Issue.Summary}",
                _ => row.Issue.Summary,
            }
            select new[] { row.Issue.Id, harm, NameStatus(row.Issue, row.Result), text ?? "" };
        var counts = rows.OrderByDescending(row => row.Result.Verdict)
            .CountBy(row => NameStatus(row.Issue, row.Result), StringComparer.Ordinal)
            .Select(same => $"{same.Value} {same.Key}");
        Print(["", .. ColumnText.Fit(["id", "harm", "result", ""], cells), ""]);
        var failed = rows
            .Where(row => row.Result.IsOtherFailure || (!IsOpenBug(row.Issue) && row.Issue.CanBeReproduced))
            .Where(row => row.Result is { Verdict: Verdict.Invalid } or { Details.Count: > 0 })
            .OrderBy(row => row.Result.Verdict).ToList();
        foreach (var (issue, result) in failed)
            Print([$"{Name(issue, result)}: {result.Reason}", .. ListProof(issue, result), ""]);
        var names = failed.Where(row => row.Result.Verdict == Verdict.Invalid)
            .Select(row => Name(row.Issue, row.Result));
        End((names.Any() ? $"FAIL: {string.Join(", ", names)}; " : "") + string.Join(", ", counts));
        return rows.Where(row => row.Issue.CanBeReproduced)
            .Where(row => stop.IsCancellationRequested || !row.Result.IsUntested(row.Issue))
            .Max(row => (Verdict?)row.Result.Verdict) ?? Verdict.Unknown;
    }

    public static IEnumerable<string> Indent(ReproResult result) => result.Details.Select(line => $"  {line}");

    /// <summary>
    /// Tries to reproduce one bug of a batch. A signal, or a plan or cluster that cannot start, gives an unknown
    /// result, so that the other bugs keep theirs.
    /// </summary>
    public async Task<ReproResult> TryAmongOthersAsync(KnownIssue issue, string label, IReproducer? old = null)
    {
        ReproResult result;
        try
        {
            stop.ThrowIfCancellationRequested();
            Introduce(issue, label);
            result = await build.ProvokeAsync(issue, stop);
            if (result.Verdict == Verdict.Valid && old is not null
                && await old.ProvokeAsync(issue, stop) is { Verdict: not Verdict.Invalid } before)
                result = new(Verdict.Unknown, $"the old build did not show it either: {before.Reason}");
        }
        catch (Exception failure) when (failure is PlanException or ClusterException or NodeFlagsException)
        {
            result = new(Verdict.Unknown, failure.Message);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return new(Verdict.Unknown, "the command was stopped");
        }

        PrintWrapped($"  {NameStatus(issue, result)}: {result.Reason}");
        return result;
    }

    public void Introduce(KnownIssue issue, string label = "") => Print(issue.Summary is { } summary
        ? TextLayout.Break($"{label}{issue.Id} ({HarmOrder.DescribeHarms(issue)}): {summary}", TextLayout.Columns)
        : [label + issue.Id]);

    public Verdict Conclude(KnownIssue issue, ReproResult result)
    {
        Print([.. Indent(result), ""]);
        if (result.ShowsBug)
            Print(issue.Source.Select(place => $"Look at: {GoCheckout.Locate(place)}"));
        End($"{NameStatus(issue, result).ToUpperInvariant()}: {Name(issue, result)}: {result.Reason}");
        return result.Verdict;
    }

    public void End(string text) => PrintWrapped($"{text.TrimEnd('.')}.{Mark}");

    private static string NameStatus(KnownIssue issue, ReproResult result) => result.Verdict switch
    {
        _ when result.IsUntested(issue) => "not tested",
        _ when !PlainReproductions.Includes(issue) => result.Status,
        Verdict.Valid => "pass",
        Verdict.Invalid => "fail",
        _ => "unknown",
    };

    private string Name(KnownIssue issue, ReproResult result) =>
        result.ShowsBug && Known.Dropped.Contains(issue.Id) ? $"{issue.Id} is back" : issue.Id;

    private IEnumerable<string> ListProof(KnownIssue issue, ReproResult result) =>
    [
        .. Indent(result),
        .. result.ShowsBug ? issue.Source.Select(place => $"  Look at: {GoCheckout.Locate(place)}") : [],
        $"  replay: {ShellWords.Join([Executable.Name, "repro", issue.Id, .. BuildOptions])}",
    ];

    private bool IsOpenBug(KnownIssue issue) => !PlainReproductions.Includes(issue) && !Known.Dropped.Contains(issue.Id);

    private void PrintWrapped(string text) => Print(TextLayout.Fit(text));

    public void Print(params IEnumerable<string> lines)
    {
        foreach (var line in lines)
            output.WriteLine(PrintableText.Of(line.ReplaceLineEndings(" ")));
    }
}
