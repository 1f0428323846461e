namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>What a campaign's journals say about one stage, for the verdict and the reports.</summary>
internal interface IStageResult
{
    StageReport Describe(CampaignResult result);

    /// <summary>Copies the files that the stage's reports name to the folder of a merge.</summary>
    IStageResult CopyFiles(string folder) => this;
}
