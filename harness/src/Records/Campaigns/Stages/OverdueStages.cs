using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>What a deadline, a signal or a kill has left unfinished.</summary>
internal sealed record OverdueStages(ImmutableArray<string> Lines) : IStageResult
{
    public StageReport Describe(CampaignResult result) =>
        new("deadlines", [new("stages", Verdict.Unknown, string.Join("; ", Lines))])
        {
            Clause = string.Join("; ", Lines),
            Fields = [("overdue-stages", Lines)],
        };
}
