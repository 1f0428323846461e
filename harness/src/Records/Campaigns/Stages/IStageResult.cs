namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>What one stage of a campaign has stored. The verdict, the merge and all reports loop over these.</summary>
internal interface IStageResult
{
    StageReport Describe(CampaignResult result);

    /// <summary>Adds the same stage's result from another shard, or from a later attempt of this one.</summary>
    IStageResult Merge(IStageResult later);
}
