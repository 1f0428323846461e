namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The result of a campaign's lives, stored as a differential test report.</summary>
internal sealed record LivesResult(AnswersResult Stored) : IStageResult
{
    public const string Name = "lives";

    public StageReport Describe(CampaignResult result) => Stored.Describe(result, (Name, Name, "Lives"), lead: null);

    public IStageResult CopyFiles(string folder) => new LivesResult((AnswersResult)Stored.CopyFiles(folder));
}
