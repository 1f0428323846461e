using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>The lists that follow the causes in <c>summary.txt</c> and <c>summary.md</c>.</summary>
internal static class SummarySections
{
    /// <summary>Each list that has any lines. A portable list has no paths of the machines that made the runs.</summary>
    public static IEnumerable<(string Title, List<string> Lines)> Of(CampaignResult result, bool isPortable = false)
    {
        var change = BaselineChange.Of(result);
        (string Title, List<string> Lines)[] sections =
        [
            ("Since the baseline", change is null ? [] : [$"{change.Counts} (baseline: {result.Baseline!.Path})", .. change.Lines]),
            ("Against the base", [.. OutcomeText.Comparisons(result, Verdict.Valid)]),
            ("Incomplete", [.. result.Incomplete]),
            ("Undecided", [.. result.Undecided.Select(outcome => $"{OutcomeText.Describe(outcome)}; {Replay(outcome)}")]),
            ("Not run", [.. result.Left.Select(run => run.Id)]),
            ("Not tested", [.. GapText.Lines(result)]),
            ("Waivers", [.. result.Campaign.Waivers.Names]),
            ("Repeated", [.. OutcomeText.Repeats(result)]),
            ("Known issues that did not reproduce", [.. result.Mended.Select(issue => $"{issue}")]),
            ("Not possible on this machine", [.. result.Campaign.Impossible]),
            ("Merged from", isPortable ? [] : [.. result.Sources.Select(source => $"shard {source.Shard}: {source.Folder}")]),
        ];
        return sections.Where(section => section.Lines.Count > 0);

        string Replay(CampaignOutcome outcome) => isPortable
            ? $"run {OutcomeText.Place(outcome)}; replay: {OutcomeText.PortableReplay(outcome)}"
            : $"replay: {outcome.Run.Command}";
    }
}
