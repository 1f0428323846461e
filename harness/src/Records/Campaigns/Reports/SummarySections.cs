using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>The lists that follow the causes in <c>summary.txt</c> and <c>summary.md</c>.</summary>
internal static class SummarySections
{
    /// <summary>Each list that has any lines. A portable list has no paths of the machines that made the runs.</summary>
    public static IEnumerable<(string Title, List<string> Lines)> Of(CampaignResult result, bool isPortable = false)
    {
        var change = BaselineChange.Of(result);
        var nextSteps =
            from run in result.Undecided
            from reason in UnknownReason.FindAll(run.Outcome).Take(1)
            group run.Run.Id by reason.Next into same
            select $"{ShortText.Of(string.Join(", ", same))}: {same.Key}";
        (string Title, List<string> Lines)[] sections =
        [
            ("Since the baseline", change is null ? [] : [$"{change.Counts} (baseline: {result.Baseline!.Path})", .. change.Lines]),
            ("Against the base", [.. OutcomeText.Comparisons(result, Verdict.Valid)]),
            ("Cost", result.Cost?.ListLines() ?? []),
            ("Incomplete", [.. result.Incomplete]),
            ("Undecided", [.. result.Undecided.Select(outcome => $"{OutcomeText.Describe(outcome)}; {Replay(outcome)}")]),
            ("Next steps", [.. nextSteps]),
            ("Not run", [.. result.Left.Select(run => run.Id)]),
            ("Not tested", [.. GapText.Lines(result)]),
            ("Code coverage", [.. result.CodeCoverage]),
            ("Waivers", [.. result.Campaign.Waivers.Names]),
            ("Repeated", [.. OutcomeText.Repeats(result)]),
            ("Known issues that did not reproduce and may be fixed", [.. result.Mended.Select(issue => $"{issue}")]),
            ("Not possible on this machine", [.. result.Campaign.Impossible]),
            ("Merged from", isPortable ? [] : [.. result.Sources.Select(source => $"shard {source.Shard}: {source.Folder}")]),
        ];
        return sections.Where(section => section.Lines.Count > 0);

        string Replay(CampaignOutcome outcome) => isPortable
            ? $"run {OutcomeText.Place(outcome)}; replay: {OutcomeText.PortableReplay(outcome)}"
            : $"replay: {outcome.Run.Command}";
    }
}
