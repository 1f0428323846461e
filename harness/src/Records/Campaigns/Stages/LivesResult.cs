using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The result of a campaign's node lifecycle tests, stored as a differential test report.</summary>
internal sealed record LivesResult(AnswersResult Stored) : IStageResult
{
    public const string Name = "lives";

    public static LivesResult? Read(string folder) =>
        TwinReport.Read(Path.Combine(folder, Name)) is { } report ? new(new AnswersResult(report)) : null;

    public StageReport Describe(CampaignResult result)
    {
        var (report, text) = (Stored.Twins, Stored.Twins.Describe());
        return Stored.Describe(result) with
        {
            Name = Name,
            Checks = [new(Name, report.Verdict, text) { Details = report.ListDetails() }],
            Summary = report.Verdict == Verdict.Valid ? $"Lives: {text}." : null,
            Sections = TwinSections.List(report, "Lives").Select(section => section with { Lead = null }),
            Lists = [("Lives", [text, .. report.ListDetails()])],
            Fields = [(Name, report)],
        };
    }

    public IStageResult Merge(IStageResult later) =>
        new LivesResult((AnswersResult)Stored.Merge(((LivesResult)later).Stored));
}
