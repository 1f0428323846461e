using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// Formats a run's final console summary: new causes, known issues, untested items, replay command and verdict. Paths
/// and commands are not wrapped, so that they can be copied.
/// </summary>
internal static class RunDigest
{
    /// <summary>
    /// The summary's line budget, which leaves room for preceding progress lines on a 25-line screen.
    /// </summary>
    public const int MaxLines = 20;

    private const int MaxCauses = 5;
    private const int MaxReasons = 3;
    private const int MaxKnown = 3;

    /// <param name="outcome">The verdict that decides the exit code, which differs if known issues are accepted.</param>
    public static IReadOnlyList<string> Format(StoredRun run, RunVerdict verdict, Verdict outcome)
    {
        var folder = new RunFolder(Shorten(run.Folder.Target));
        var policy = new OutcomePolicy { AcceptsKnown = outcome != Verdict.Invalid };
        var overview = new RunOverview(verdict, policy.Decide(verdict)) { Issues = run.KnownIssues };

        // Known issues get their proofs only if they are what fails the run.
        var (open, folded) = overview.Outcome.Reason == OutcomeReason.KnownNotAccepted
            ? (overview.Outcome.KnownCauses, [])
            : (overview.Outcome.NewCauses, overview.Outcome.KnownCauses);
        List<string> ending =
        [
            .. Label("Violated:", open.IsEmpty ? [] : FindViolations(run, verdict), 1),
            .. Label("Look at:", open.SelectMany(cause => KnownIssueSection.FindSource(run, cause)).Take(1), 2),
            .. FormatSection.Digest(verdict),
            .. Label("Read with:", outcome == Verdict.Valid ? [] : FormatSection.Assumptions(run), 2),
            .. FormatKnownCauses(run, folded),
            .. Label("Excused:", overview.Outcome.NewCauses.IsEmpty ? FindExcused(verdict) : [], 2),
            .. Label("No match:", KnownIssueSection.NotExcused(run, verdict), 2),
            .. Label("Listed:", KnownIssueSection.Unconfirmed(run, verdict), 2),
            .. Label("Checked:", outcome == Verdict.Valid ? [ProofLine.Format(run, verdict)] : [], 1),
            .. Label("Refused:", FindRefusedWorkarounds(run), 2),
            .. Label("Left out:", FindRemovedFaults(run, verdict), 1),
            .. Label("Not tested:", FindUntested(run.Plan, verdict), 2),
            PrintableText.Of($"Report:     {folder.Report} (as text: summary.txt)"),
            $"Replay:     {ReplayCommand.Rollout(folder.Plan, run.Subject)}",
            .. Label("Tested:", DescribeBuild(run), 1),
            .. Label("Warning:", run.Tested.Warning is { } warning ? [warning] : [], 4),
            overview.Conclude($" (seed {run.Plan.Seed}){run.Tested.Mark}"),
        ];
        var room = MaxLines - ending.Count;
        if (outcome != Verdict.Unknown)
            return [.. Causes(run, [.. open], "Cause", room), .. ending];
        var hints = overview.Hints.Take(1).ToList();
        var reasons = Reasons(overview.Reasons, room - hints.Count);
        return [.. reasons, .. Causes(run, hints, "Hint", room - reasons.Count), .. ending];
    }

    /// <summary>Returns the build and suite version. The date and known-issue lists appear on other lines.</summary>
    private static string[] DescribeBuild(StoredRun run) =>
        run.Subject.Suite is { } suite ? [run.Tested.Build, $"suite {suite.Split('+')[0]}"] : [run.Tested.Build];

    /// <summary>
    /// Formats as many reasons for an unknown verdict as fit in <c>room</c> lines. Advice common to adjacent reasons is
    /// printed once.
    /// </summary>
    private static List<string> Reasons(ImmutableArray<UnknownReason> reasons, int room)
    {
        for (var count = Math.Min(reasons.Length, MaxReasons); ; count--)
        {
            var lines = new List<string>();
            for (var i = 0; i < count; i++)
            {
                lines.AddRange(Label($"Reason {i + 1}:", [reasons[i].Text], 2));
                if (i + 1 == count || reasons[i + 1].Next != reasons[i].Next)
                    lines.AddRange(Label("  next:", [reasons[i].Next], 2));
            }

            if (count < reasons.Length)
                lines.Add($"And {TextLayout.Count(reasons.Length - count, "more reason")}, in the report");
            if (lines.Count <= room || count <= 1)
                return lines;
        }
    }

    /// <summary>
    /// Formats the first known causes on one line each with an untruncated link, and the rest as ids.
    /// </summary>
    private static IEnumerable<string> FormatKnownCauses(StoredRun run, ImmutableArray<Cause> known)
    {
        const int ShortestTitle = 50;
        var issues = known.Select(cause => IssueReference.Parse(cause.Known!, run.KnownIssues)).ToList();
        var listed = known.Length > MaxKnown ? MaxKnown - 1 : known.Length;
        foreach (var (index, cause) in known.Take(listed).Index())
        {
            var end = PrintableText.Of($" ({TextLayout.Count(cause.Violations, "violation")}) {issues[index].Lookup}");
            var start = $"{(index == 0 ? "Known:" : ""),-12}{issues[index].Id}: ";
            var room = Math.Max(ShortestTitle, TextLayout.Columns - end.Length);

            // What follows the first colon is the specific part, and reads better than a sentence without its middle.
            var what = start.Length + cause.What.Length > room ? cause.What.Split(": ", 2)[^1] : cause.What;
            yield return TextLayout.Clip(start + what, room) + end.TrimEnd();
        }

        if (listed < known.Length)
            yield return TextLayout.Clip(
                $"{"",-12}also {string.Join(", ", issues.Skip(listed).Select(issue => issue.Id))}", TextLayout.Columns);
    }

    /// <summary>
    /// Formats causes within a line budget: headlines first, then evidence and full details as space allows.
    /// </summary>
    private static List<string> Causes(StoredRun run, List<Cause> causes, string noun, int room)
    {
        // The proof of the first is worth more than the titles of the last.
        const int LinesOfAProof = 8;
        var listed = Math.Clamp(room - LinesOfAProof, 1, MaxCauses);
        if (causes.Count == listed + 1)
            listed++;
        var digests = causes.Take(listed).Select((cause, place) => new CauseDigest(run, cause, $"{noun} {place + 1}: ")).ToList();
        var rest = causes.Count > listed
            ? TextLayout.Wrap($"And {causes.Count - listed} more: ", string.Join(", ", causes.Skip(listed).Select(cause => cause.Mechanism).Distinct(StringComparer.Ordinal)), 1)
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

    /// <summary>
    /// Lists the evidence that known issues excused. Omits findings, which are already counted on each issue's own
    /// line.
    /// </summary>
    private static IEnumerable<string> FindExcused(RunVerdict verdict) => KnownIssueSection.Excused(verdict with
    {
        Issues =
        [
            .. from issue in verdict.Issues
               let excused = issue.Excused.RemoveAll(part => part.Unit.StartsWith("findings", StringComparison.Ordinal))
               where !excused.IsEmpty
               select issue with { Excused = excused },
        ],
    });

    private static IEnumerable<string> FindViolations(StoredRun run, RunVerdict verdict) => run.Plan.Scenario is { } scenario
        ? ExpectationOutcome.Of(scenario, verdict)
            .Where(outcome => outcome.Status == ExpectationStatus.Violated && !outcome.Expectation.IsCommon())
            .Select(outcome => outcome.Expectation.Text)
            .Take(1)
        : [];

    private static IEnumerable<string> FindRefusedWorkarounds(StoredRun run) => WorkaroundUsed.In(run.Timeline)
        .Where(used => used.Refusal is not null)
        .Where(used => used.Fallback is null
            || run.Plan.Steps.Any(step => step is FaultBeginStep { Fault.RestartsNodes: true }))
        .Select(used => $"the workaround for {used.Issue}, so "
            + (used.Fallback ?? "the run was exposed to that bug"))
        .Distinct(StringComparer.Ordinal);

    private static string[] FindRemovedFaults(StoredRun run, RunVerdict verdict)
    {
        var removed = AvoidanceForecast.Find(run.Plan).Where(one =>
            verdict.Results.Any(result => result.Looked.ContainsKey(CoverageChecker.AvoidedCount(one.Fault))));
        return AvoidanceForecast.Describe(removed) is { } text ? [text] : [];
    }

    private static IEnumerable<string> FindUntested(Plan plan, RunVerdict verdict)
    {
        const int MaxNames = 6;
        return
            from untested in UntestedSection.InOrder(verdict)
            where untested.Reason != UntestedReason.NotApplicable
            group Describe(untested) by untested.Reason into reason
            let names = reason.Distinct(StringComparer.Ordinal).ToList()
            let more = names.Count > MaxNames ? $" and {names.Count - MaxNames} more" : ""
            select $"{string.Join(", ", names.Take(MaxNames))}{more} ({UntestedSection.Word(reason.Key)})";

        string Describe(Untested item) => item.Reason != UntestedReason.Avoided ? item.Name
            : plan.Settings.Avoid.Any(avoided => avoided.Pairs.Contains(item.Name)) ? "some races"
            : plan.Settings.Avoid.SelectMany(avoided => avoided.Faults).Where(rule => rule.Fault == item.Name).ToList()
                is [_, ..] rules && rules.TrueForAll(rule => (rule.From ?? rule.Until ?? rule.Way) is not null)
            ? $"some {(item.Name == AvoidedFault.All ? "faults" : item.Name)}"
            : item.Name;
    }

    private static List<string> Label(string label, IEnumerable<string> items, int maxLines) =>
        string.Join("; ", items) is { Length: > 0 } text ? TextLayout.Wrap($"{label,-12}", text, maxLines) : [];

    /// <summary>Makes a path relative if it is below the working directory.</summary>
    private static string Shorten(string path) =>
        Path.GetRelativePath(".", path) is var relative && relative[0] is not ('.' or '-') ? relative : path;
}
