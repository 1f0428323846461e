using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The verdict of a release without a journal, where its other files no longer explain it.</summary>
internal sealed record ReportedVerdict(Verdict Verdict) : IStageResult
{
    public StageReport Describe(CampaignResult result)
    {
        var text = $"a shard reported {VerdictName.Of(Verdict)}, but only its summary.txt still says why";
        return new("stored verdict", [new("explained", Verdict, text)])
        {
            Clause = text,
            Harm = Verdict == Verdict.Invalid ? text : null,
        };
    }
}
