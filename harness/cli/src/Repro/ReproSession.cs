using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>The three forms of <c>repro</c>, and what they print: one bug, several, or the proof of a fix.</summary>
internal sealed class ReproSession(IReproducer build, TextWriter output, CancellationToken stop)
{
    private const string Unconfirmed = "This reproduction is not known to show the bug: confirm it with --against.";

    public async Task<Verdict> TryOneAsync(KnownIssue issue)
    {
        Introduce(issue);
        var result = await build.ProvokeAsync(issue, stop);
        if (result.Verdict == Verdict.Valid && issue.Reproduction?.Seen is null)
            Print(Unconfirmed);
        return Conclude(issue, result);
    }

    /// <summary>Entries without a reproduction are listed, but do not decide the verdict.</summary>
    public async Task<Verdict> TryAllAsync(IReadOnlyList<KnownIssue> issues)
    {
        var rows = new List<(KnownIssue Issue, ReproResult Result)>();
        foreach (var issue in issues)
            rows.Add((issue, await TryAmongOthersAsync(issue, $"[{rows.Count + 1}/{issues.Count}] ")));
        var cells =
            from row in rows
            let harm = HarmOrder.Describe(row.Issue.MainHarm)
            let text = row.Result.Verdict switch
            {
                Verdict.Unknown => row.Result.Reason,
                Verdict.Valid when row.Issue.Reproduction?.Seen is null => Unconfirmed,
                _ => row.Issue.Summary,
            }
            select new[] { row.Issue.Id, harm, row.Result.Status, text ?? "" };
        var counts = rows.OrderByDescending(row => row.Result.Verdict)
            .CountBy(row => row.Result.Status, StringComparer.Ordinal)
            .Select(same => $"{same.Value} {same.Key}");
        Print(["", .. ColumnText.Lines(["id", "harm", "result", ""], cells), "", $"{string.Join(", ", counts)}."]);
        return rows.Where(row => row.Issue.ReproducedBy is not null).Max(row => (Verdict?)row.Result.Verdict)
            ?? Verdict.Unknown;
    }

    /// <param name="issue">The bug that was fixed.</param>
    /// <param name="old">The build before the fix.</param>
    /// <param name="listed">All entries, among which are those with its root.</param>
    public async Task<Verdict> ProveFixAsync(KnownIssue issue, IReproducer old, IEnumerable<KnownIssue> listed)
    {
        Introduce(issue);
        var after = await build.ProvokeAsync(issue, stop);
        if (after.Verdict != Verdict.Valid)
            return Conclude(issue, after);
        var before = await old.ProvokeAsync(issue, stop);
        Print([.. Indent(before), $"Old build: {before.Reason}.", $"New build: {after.Reason}."]);
        if (before.Verdict != Verdict.Invalid)
        {
            Print($"UNKNOWN: the old build did not show {issue.Id} either. Check --against, or raise --repeat.");
            return Verdict.Unknown;
        }

        List<KnownIssue> gone = [issue];
        foreach (var other in listed.Where(one => one.Root is not null && one.Root == issue.Root && one.Id != issue.Id))
        {
            if ((await TryAmongOthersAsync(other, "Same root: ")).Verdict == Verdict.Valid)
                gone.Add(other);
        }

        stop.ThrowIfCancellationRequested();
        var ids = string.Join(',', gone.Select(one => one.Id));
        Print($"An ordinary run, without {ids} in the list:");
        var rest = await build.RunWithoutAsync(gone, stop);
        Print([$"  {rest.Reason}", .. Indent(rest), ""]);
        Print($"Next: add --drop-known {ShellWords.Quote(ids)} to your jobs, or remove what is in your own list.");
        Print(rest.Verdict == Verdict.Valid
            ? $"FIXED: {issue.Id} is gone, and the build passes an ordinary run."
            : $"FIXED, BUT FAILING: {issue.Id} is gone, but CI will exit with {ExitCode.Of(rest.Verdict)}.");
        return rest.Verdict;
    }

    private static IEnumerable<string> Indent(ReproResult result) => result.Details.Select(line => $"  {line}");

    /// <summary>Neither Ctrl-C nor an entry that cannot be planned costs the results of the others.</summary>
    private async Task<ReproResult> TryAmongOthersAsync(KnownIssue issue, string label)
    {
        ReproResult result;
        try
        {
            stop.ThrowIfCancellationRequested();
            Introduce(issue, label);
            result = await build.ProvokeAsync(issue, stop);
        }
        catch (PlanException failure)
        {
            result = new(Verdict.Unknown, failure.Message);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return new(Verdict.Unknown, "the command was stopped");
        }

        Print($"  {result.Status}: {result.Reason}");
        return result;
    }

    private void Introduce(KnownIssue issue, string label = "") => Print(issue.Summary is { } summary
        ? TextLayout.Break($"{label}{issue.Id} ({HarmOrder.DescribeHarms(issue)}): {summary}", TextLayout.Width)
        : [label + issue.Id]);

    private Verdict Conclude(KnownIssue issue, ReproResult result)
    {
        Print([.. Indent(result), ""]);
        if (result.Verdict == Verdict.Invalid)
            Print(issue.Source.Select(place => $"Look at: {place}"));
        Print($"{result.Status.ToUpperInvariant()}: {issue.Id}: {result.Reason.TrimEnd('.')}.");
        return result.Verdict;
    }

    private void Print(params IEnumerable<string> lines)
    {
        foreach (var line in lines)
            output.WriteLine(PrintableText.Of(line.ReplaceLineEndings(" ")));
    }
}
