using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

internal static class SummarySections
{
    /// <summary>Returns the non-empty sections of <c>summary.txt</c>.</summary>
    public static IEnumerable<(string Title, List<string> Lines)> Of(CampaignResult result)
    {
        (string Title, List<string> Lines)[] sections =
        [
            .. ListChanges(result, isBrief: false),
            ("Not tested", [.. GapText.Lines(result)]),
            .. ListUnattempted(result),
            .. ListNotes(result),
            ("Merged from", [.. result.Sources.Select(source => $"shard {source.Shard}: {source.Folder}")]),
        ];
        return sections.Where(section => section.Lines.Count > 0);
    }

    /// <summary>
    /// Returns the sections on changes from the baseline and base build. In brief form, recurring causes are only
    /// counted.
    /// </summary>
    public static IEnumerable<(string Title, List<string> Lines)> ListChanges(CampaignResult result, bool isBrief) =>
    [
        ("Since the baseline", BaselineChange.Of(result) is not { } change ? [] :
        [
            $"{change.Counts} (baseline: {result.Baseline!.Path})",
            .. PromiseChange.ListAll(result).Select(promise => $"{promise}"),
            .. (isBrief ? change with { StillThere = [] } : change).Lines,
        ]),
        ("Against the base", [.. OutcomeText.Comparisons(result)]),
    ];

    public static IEnumerable<(string Title, List<string> Lines)> ListNotes(CampaignResult result) =>
    [
        ("Code coverage", [.. result.CodeCoverage]),
        ("Waivers", [.. result.Campaign.Waivers.Names]),
        ("Repeated", [.. OutcomeText.Repeats(result)]),
        ("Listed bugs that are unconfirmed on this build (repro tries them)",
            [.. TextLayout.Fit(string.Join(", ", result.Campaign.Unconfirmed)).Where(line => line is not "")]),
    ];

    public static IEnumerable<(string Title, List<string> Lines)> ListUnattempted(CampaignResult result) =>
    [
        ("Not tested, because the campaign ended first", [.. result.Left.Select(run => run.Id)]),
        ("Not possible on this machine", [.. result.Campaign.Impossible]),
        ("Not seen in any run", [.. CollectionChecker.DescribeUnseen(
            [.. result.Outcomes.Select(run => run.Judgement).OfType<RunVerdict>()])]),
    ];
}
