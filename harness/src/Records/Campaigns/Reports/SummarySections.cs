using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Builds the titled lists shared by a campaign's reports.</summary>
internal static class SummarySections
{
    /// <summary>Returns the non-empty sections of <c>summary.txt</c>.</summary>
    public static IEnumerable<(string Title, List<string> Lines)> Of(CampaignResult result)
    {
        (string Title, List<string> Lines)[] sections =
        [
            ("Fixed bugs", [.. FixedBugs.List(result).SelectMany(bug => bug.ListLines(isWhole: true))]),
            ("Answers", result.Twins is { } twins ? [twins.Describe(), .. twins.ListDetails()] : []),
            ("Cost", result.Cost?.ListLines() ?? []),
            .. ListChanges(result, isBrief: false),
            ("Not tested", [.. GapText.Lines(result)]),
            .. ListMissing(result, isPortable: false),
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
        ("Against the base", [.. OutcomeText.Comparisons(result, Verdict.Valid)]),
        .. ListPoints(result.Points),
    ];

    public static IEnumerable<(string Title, List<string> Lines)> ListPoints(PointReport? points) =>
        [("The change", [.. points?.Change?.ListLines() ?? []]), ("Crash sweep", [.. points?.ListSweep() ?? []])];

    public static IEnumerable<(string Title, List<string> Lines)> ListNotes(CampaignResult result) =>
    [
        ("Code coverage", [.. result.CodeCoverage]),
        ("Disk calls", [.. result.Points?.ListDiskCalls() ?? []]),
        ("Waivers", [.. result.Campaign.Waivers.Names]),
        ("Repeated", [.. OutcomeText.Repeats(result)]),
        ("Known issues that did not reproduce and may be fixed",
            [.. result.Mended.Select(issue => issue.Summary is null ? $"{issue}" : $"{issue.Id}: {issue.Summary}")]),
    ];

    /// <summary>
    /// Returns the sections on missing and inconclusive runs. The portable form omits machine-specific paths.
    /// </summary>
    public static IEnumerable<(string Title, List<string> Lines)> ListMissing(CampaignResult result, bool isPortable)
    {
        var nextSteps =
            from run in result.Undecided
            from reason in UnknownReason.FindAll(run.Outcome).Take(1)
            group run.Run.Id by reason.Next into same
            select $"{ShortText.Of(string.Join(", ", same))}: {same.Key}";
        return
        [
            ("Incomplete", [.. result.Incomplete]),
            ("Unknown", [.. result.Undecided.Select(run => $"{OutcomeText.Describe(run)}; {Replay(run)}")]),
            ("Next steps", [.. nextSteps]),
            ("Not tested, because the campaign ended first", [.. result.Left.Select(run => run.Id)]),
            ("Not possible on this machine", [.. result.Campaign.Impossible]),
        ];

        string Replay(CampaignOutcome outcome) => isPortable
            ? $"run {OutcomeText.Place(outcome)}; replay: {OutcomeText.PortableReplay(outcome)}"
            : $"replay: {outcome.Run.Command}";
    }
}
