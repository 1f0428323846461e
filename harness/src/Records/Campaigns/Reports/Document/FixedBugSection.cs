using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The part of a campaign's report about the bugs that are marked as fixed.</summary>
internal static class FixedBugSection
{
    public static ReportSection Describe(CampaignResult result) =>
        new("fixed", "Fixed bugs", [.. FixedBugs.List(result).Select(Describe)]);

    private static ReportItem Describe(FixedBug bug) => bug.Fails
        ? new(bug.Title, bug.Reason, bug.Verdict == Verdict.Invalid ? Tone.Bad : Tone.Warning)
        {
            Notes = [.. bug.Details.TakeLast(3), .. bug.Source.Select(place => $"Look at: {place}")],
            Command = bug.Replay,
        }
        : new(bug.Title, bug.Reason, bug.Verdict is null ? Tone.Plain : Tone.Good);
}
