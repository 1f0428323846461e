namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The result of a campaign's lives, stored as a differential test report.</summary>
internal sealed record LivesResult(AnswersResult Stored) : IStageResult
{
    public const string Name = "lives";

    public static LivesResult? Read(string folder) =>
        AnswersResult.Read(Path.Combine(folder, Name)) is { } stored ? new(stored) : null;

    public static void Delete(string folder) => AnswersResult.Delete(Path.Combine(folder, Name));

    public StageReport Describe(CampaignResult result) => Stored.Describe(result, (Name, Name, "Lives"), lead: null);

    public IStageResult Merge(IStageResult later) =>
        new LivesResult((AnswersResult)Stored.Merge(((LivesResult)later).Stored));

    public IStageResult CopyFiles(string folder) => new LivesResult((AnswersResult)Stored.CopyFiles(folder));
}
