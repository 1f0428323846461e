using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The stages that were left out because the campaign had already failed.</summary>
internal sealed record SkippedStages(ImmutableArray<string> Names) : IStageResult
{
    public StageReport Describe(CampaignResult result) =>
        new("skipped stages", [.. Names.Select(name => new StageCheck(name, null, "the campaign had already failed"))])
        {
            Summary = $"Skipped after the first failure: {string.Join(", ", Names)}.",
            Fields = [("skipped-stages", Names)],
        };
}
