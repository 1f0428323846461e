using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// The last lines of a run: its causes, what it did not test, where to read on, how to replay it, and the verdict. Only
/// paths and the command may be wider than <see cref="TextLayout.Width"/>, so that they can be copied.
/// </summary>
public static class RunDigest
{
    /// <summary>Leaves room for the few lines about checking and storing that come before, within 25.</summary>
    public const int MaxLines = 20;

    private const int MaxCauses = 5;

    /// <param name="run">The run.</param>
    /// <param name="verdict">Its result.</param>
    /// <param name="outcome">The verdict that decides the exit code, which differs if known issues are accepted.</param>
    public static IReadOnlyList<string> Format(StoredRun run, RunVerdict verdict, Verdict outcome)
    {
        var folder = new RunFolder(Shorten(run.Folder.Target));
        List<string> ending =
        [
            .. Label("Violated:", FindViolations(run, verdict), 1),
            .. Label("Known:", KnownIssueSection.Excused(verdict), 2),
            .. Label("Unexcused:", KnownIssueSection.NotExcused(run, verdict), 2),
            .. Label("Fixed?", KnownIssueSection.MayBeFixed(run, verdict), 1),
            .. Label("Checked:", outcome == Verdict.Valid ? [ProofLine.Format(run, verdict)] : [], 1),
            .. Label("Not tested:", FindUntested(verdict), 2),
            PrintableText.Of($"Report:     {folder.Report} (as text: summary.txt)"),
            $"Replay:     {ReplayCommand.Rollout(folder.Plan, RunSubject.In(run.Timeline))}",
            $"{Conclude(verdict, outcome)} (seed {run.Plan.Seed})",
        ];
        return [.. Causes(run, verdict, MaxLines - ending.Count), .. ending];
    }

    /// <summary>New causes come first. Each gets a line; then, in order, as many as fit get their proof, then the rest.</summary>
    private static List<string> Causes(StoredRun run, RunVerdict verdict, int room)
    {
        var noun = verdict.Verdict == Verdict.Invalid ? "Cause" : "Reason";
        var causes = verdict.Causes.OrderBy(CauseSection.IsCovered).ToList();
        var digests = causes.Take(MaxCauses).Select((cause, place) => new CauseDigest(run, cause, $"{noun} {place + 1}: ")).ToList();
        var rest = causes.Count > MaxCauses
            ? TextLayout.Wrap($"And {causes.Count - MaxCauses} more: ", string.Join(", ", causes.Skip(MaxCauses).Select(cause => cause.Mechanism).Distinct(StringComparer.Ordinal)), 1)
            : [];
        var blocks = digests.ConvertAll(digest => digest.Headline());
        var brief = Expand(digests.Count, digest => digest.Brief());
        Expand(brief, digest => digest.Full());
        return [.. blocks.SelectMany(block => block), .. rest];

        int Expand(int count, Func<CauseDigest, List<string>> format)
        {
            for (var i = 0; i < count; i++)
            {
                var longer = format(digests[i]);
                if (blocks.Sum(block => block.Count) + rest.Count - blocks[i].Count + longer.Count > room)
                    return i;
                blocks[i] = longer;
            }

            return count;
        }
    }

    private static IEnumerable<string> FindViolations(StoredRun run, RunVerdict verdict) => run.Plan.Scenario is { } scenario
        ? ExpectationOutcome.Of(scenario, verdict)
            .Where(outcome => outcome.Status == ExpectationStatus.Violated)
            .Select(outcome => outcome.Expectation.Text)
            .Take(1)
        : [];

    private static IEnumerable<string> FindUntested(RunVerdict verdict)
    {
        const int MaxNames = 6;
        return
            from untested in UntestedSection.InOrder(verdict)
            where untested.Reason != UntestedReason.NotApplicable
            group untested.Name by untested.Reason into reason
            let names = reason.Distinct(StringComparer.Ordinal).ToList()
            let more = names.Count > MaxNames ? $" and {names.Count - MaxNames} more" : ""
            select $"{string.Join(", ", names.Take(MaxNames))}{more} ({UntestedSection.Word(reason.Key)})";
    }

    private static List<string> Label(string label, IEnumerable<string> items, int maxLines) =>
        string.Join("; ", items) is { Length: > 0 } text ? TextLayout.Wrap($"{label,-12}", text, maxLines) : [];

    private static string Conclude(RunVerdict verdict, Verdict outcome)
    {
        var known = verdict.Causes.Count(CauseSection.IsCovered);
        return outcome switch
        {
            Verdict.Invalid => $"INVALID: {TextLayout.Count(verdict.Causes.Length, "cause")}{(known > 0 ? $", {known} of them known" : "")}",
            Verdict.Valid when verdict.Verdict == Verdict.Invalid => "VALID: only known issues were found, and --accept-known accepts them",
            Verdict.Valid => "VALID: no violation was found",
            _ when verdict.Verdict == Verdict.Invalid => "UNKNOWN: only known issues were found, but some checks were inconclusive",
            _ => "UNKNOWN: no violation was found, but some checks were inconclusive",
        };
    }

    /// <summary>Relative to the working directory, if it is below that.</summary>
    private static string Shorten(string path) =>
        Path.GetRelativePath(".", path) is var relative && relative[0] is not ('.' or '-') ? relative : path;
}
