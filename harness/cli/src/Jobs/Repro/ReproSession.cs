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

    /// <summary>Returns a bug's result from an earlier command; null if a batch is not to be resumed.</summary>
    public Func<KnownIssue, ReproResult?>? FindStored { get; init; }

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
        var rows = await CollectAsync(issues);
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
        var left = issues.Count - rows.Count;
        if (FindStored is not null)
            PrintWrapped($"Next: {Advise(rows, left)}");
        var tally = string.Join(", ", left == 0 ? counts : counts.Append($"{left} not tried"));
        End(names.Any() ? "FAIL" : "RESULT", names.Any() ? $"{string.Join(", ", names)}; {tally}" : tally);
        return rows.Where(row => row.Issue.CanBeReproduced && !row.Result.IsUntested(row.Issue))
            .Select(row => (Verdict?)row.Result.Verdict).Append(left == 0 ? null : Verdict.Unknown)
            .Max() ?? Verdict.Unknown;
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
        End(NameStatus(issue, result).ToUpperInvariant(), $"{Name(issue, result)}: {result.Reason}");
        return result.Verdict;
    }

    public void End(string heading, string cause) => Print(VerdictLine.List(heading, cause.TrimEnd('.'), $".{Mark}"));

    private static string NameStatus(KnownIssue issue, ReproResult result) => result.Verdict switch
    {
        _ when result.IsUntested(issue) => "not tested",
        _ when !PlainReproductions.Includes(issue) => result.Status,
        Verdict.Valid => "pass",
        Verdict.Invalid => "fail",
        _ => "unknown",
    };

    /// <summary>Returns the results in the given order, without the bugs for which the command had no time.</summary>
    private async Task<List<(KnownIssue Issue, ReproResult Result)>> CollectAsync(IReadOnlyList<KnownIssue> issues)
    {
        var (files, results) = (new ReproFiles(Known), issues.Select(issue => FindStored?.Invoke(issue)).ToArray());

        // What had no verdict last time must not use up every budget.
        var open = issues.Index().Where(one => results[one.Index] is null or { Verdict: Verdict.Unknown })
            .OrderBy(one => results[one.Index] is not null).ToList();
        var time = open.Aggregate(TimeSpan.Zero, (sum, one) => sum + files.Estimate(one.Item));
        var stored = open.Count == issues.Count ? "" : $" This build has {issues.Count - open.Count} stored results.";
        PrintWrapped($"Trying {open.Count} reproductions, for {Round(time)}. Ctrl-C shows the results so far.{stored}");
        foreach (var (number, (at, issue)) in open.Index())
        {
            var result = await TryAmongOthersAsync(issue, $"[{number + 1}/{open.Count}] ");
            if (result.Verdict != Verdict.Unknown || !stop.IsCancellationRequested)
                results[at] = result;
        }

        return [.. issues.Zip(results).Where(row => row.Second is not null).Select(row => (row.First, row.Second!))];
    }

    private string Advise(List<(KnownIssue Issue, ReproResult Result)> rows, int left)
    {
        var gone = rows.Where(row => IsOpenBug(row.Issue) && row.Result.Verdict == Verdict.Valid).ToList();
        return left > 0 ? "run the same command again, which goes on from the stored results."
            : gone is not [] ? "runs neither avoid nor accept the bugs that are gone. To keep them so, run "
                + $"{Executable.Name} known-issue --fixed {string.Join(',', gone.Select(row => row.Issue.Id))}"
            : $"{Executable.Name} explain ID describes a bug, and {Executable.Name} repro ID tries it again.";
    }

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
