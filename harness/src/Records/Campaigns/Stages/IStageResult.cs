namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>A campaign stage's stored result, used for the verdict, shard merging and reports.</summary>
internal interface IStageResult
{
    StageReport Describe(CampaignResult result);

    /// <summary>Adds the same stage's result from another shard, or from a later attempt of this one.</summary>
    IStageResult Merge(IStageResult later);

    /// <summary>Copies the files that the stage's reports name to the folder of a merge.</summary>
    IStageResult CopyFiles(string folder) => this;
}
