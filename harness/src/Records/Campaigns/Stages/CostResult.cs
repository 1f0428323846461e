using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

internal sealed record CostResult(CostReport Cost) : IStageResult
{
    private Verdict? Outcome => Cost switch
    {
        { Status: BudgetStatus.Exceeded } => Verdict.Invalid,
        { Suspect: true } => Verdict.Unknown,
        { Status: BudgetStatus.Kept } => Verdict.Valid,
        _ => null,
    };

    public StageReport Describe(CampaignResult result)
    {
        var compared = Cost.Baseline == CostReport.Clear ? "encrypted to cleartext" : "this build to its base";
        var ratios = Cost.Ratios.OrderByDescending(ratio => ratio.Status).Select(Rate);
        var section = new ReportSection("cost", "Cost", [.. ratios])
        {
            Lead = Cost.Failure is null
                ? $"Ratios of {compared}, with 95% confidence intervals. One that includes its budget is unknown."
                : $"Not measured: {Cost.Failure}.",
        };
        var report = new StageReport("cost", [new("within-budget", Outcome, Cost.Describe())])
        {
            Clause = Cost.FormatBriefly(),
            Summary = Outcome is not null ? null
                : Cost.Failure is not null ? $"Cost: {Cost.Describe()}."
                : $"Cost: no budget is shown to be exceeded, but {Cost.CountNoisy()} were too noisy to judge.",
            Sections = [section],
            Fields = [("cost", Cost)],
        };
        const string Remedy = "To allow this cost, raise its budget with --cost-budget MEASURE=PERCENT.";
        var next = new Advice("Make the build faster, or accept its cost with \"cost-budget\" in jepsen.json.", null);
        return Outcome == Verdict.Invalid
            ? report with { Problems = report.Problems.Select(item => item with { Notes = [Remedy], Next = next }) }
            : report;
    }

    private static ReportItem Rate(CostRatio ratio) => ratio.Status switch
    {
        BudgetStatus.Exceeded => new("over budget", $"{ratio}", Tone.Bad),
        BudgetStatus.Unresolved => new("unknown", $"{ratio}", Tone.Warning),
        BudgetStatus.Kept => new("within budget", $"{ratio}", Tone.Good),
        _ => new("no budget", $"{ratio}"),
    };
}
