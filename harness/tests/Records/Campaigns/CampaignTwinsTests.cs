using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal sealed class CampaignTwinsTests
{
    [TestCase(TwinReport.Clear, 1, false, Verdict.Valid, "Kept")]
    [TestCase(TwinReport.Clear, 0, false, Verdict.Unknown, "NotTested")]
    [TestCase(TwinReport.Clear, 1, true, Verdict.Invalid, "Broken")]
    [TestCase("base", 1, true, Verdict.Valid, "NotTested")]
    public void The_stored_comparison_decides_the_verdict_and_the_promise(
        string baseline, int readBack, bool differs, Verdict verdict, string promise)
    {
        using var folder = new TestFolder();
        new TwinReport(baseline, "other", 1)
        {
            AllowsChanges = baseline != TwinReport.Clear,
            Protocols = [new("redis", 9, readBack, 2, [])],
            Differences = differs ? [new("redis: GET is refused", ["GET k"], "GET", "1", "2")] : [],
        }.Write(folder.Path);
        var run = CampaignSample.Run("random");
        var campaign = new Campaign("gate", IsComplete: false, [run]);

        var result = new CampaignResult(campaign, [CampaignSample.Outcome(run, Verdict.Valid)])
            .WithStagesOf(folder.Path);

        Assert.That(result.Verdict, Is.EqualTo(verdict));
        Assert.That(CampaignSummary.Of(result).Contains("GET k", StringComparison.Ordinal), Is.EqualTo(differs));
        Assert.That(
            PromiseRow.ListAll(result).Single(row => row.Promise == AnswerPromise.Unchanged).Status.ToString(),
            Is.EqualTo(promise));
    }
}
