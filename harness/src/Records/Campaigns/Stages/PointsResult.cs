using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Points;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>
/// The campaign stage result that holds the coverage of changed statements and the outcomes of crashes at disk calls.
/// </summary>
internal sealed record PointsResult(PointReport Points) : IStageResult
{
    public StageReport Describe(CampaignResult result)
    {
        var objection = Points.FindObjection(result.Campaign.Waivers.Names);
        (string Title, List<string> Lines)[] lists =
            [("The change", [.. Points.Change?.ListLines() ?? []]), ("Crash sweep", [.. Points.ListSweep()])];
        var calls = ("Disk calls", Points.ListDiskCalls().ToList());
        var totals = lists.SelectMany(list => list.Lines.Take(1), (list, line) => $"{list.Title}: {line}.").ToList();
        return new("points", objection is null ? [] : [new("reached", Verdict.Unknown, objection)])
        {
            Clause = objection,
            Summary = totals.Count == 0 ? null : string.Join(' ', totals),
            Sections = [.. lists.Select(ReportSection.Of), ReportSection.Of(calls) with { IsFolded = true }],
            Fields = [("change", Points.Change), ("crash-sweep", Points.Crashes.IsEmpty ? null : Points.Crashes)],
        };
    }
}
