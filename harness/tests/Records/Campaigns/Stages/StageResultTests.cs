using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Stages;

internal sealed class StageResultTests
{
    private static readonly CampaignRun Run = CampaignSample.Run("random");

    [TestCase(Verdict.Invalid)]
    [TestCase(Verdict.Unknown)]
    public void A_new_stage_decides_the_verdict_and_appears_in_every_report(Verdict verdict)
    {
        var result = Finish(StageResults.Merge([new Spelling(verdict), new Spelling(Verdict.Valid)]).Single());
        string[] reports =
        [
            CampaignPage.Format(result), MarkdownSummary.Of(result), CampaignSummary.Of(result),
            CampaignConclusion.Of(result, "folder"), Capture(JUnitReport.Write), Capture(CampaignVerdictFile.Write),
        ];

        Assert.That(result.Verdict, Is.EqualTo(verdict));
        Assert.That(reports, Has.All.Contains("a word is misspelt"));

        string Capture(Action<CampaignResult, Stream> write)
        {
            using var stream = new MemoryStream();
            write(result, stream);
            return Encoding.UTF8.GetString(stream.ToArray());
        }
    }

    [Test]
    public void A_second_attempt_of_a_shard_erases_no_returned_bug_and_no_wrong_answer()
    {
        var equal = new TwinReport("base", "candidate", 1) { Protocols = [new("redis", 9, 1, 2, [])] };
        var merged = StageResults.Merge(
        [
            new FixedBugsResult([new("U-1", "it exited") { Verdict = Verdict.Invalid }]),
            new AnswersResult(equal with { Differences = [new("GET differs", ["GET k"], "GET", "1", "2")] }),
            new FixedBugsResult([new("U-1", "it passed") { Verdict = Verdict.Valid }]),
            new AnswersResult(equal),
            new LivesResult(new(equal with { Differences = [new("a nonce is used twice", [], "violations", "", "")] })),
            new LivesResult(new(equal)),
        ]);

        Assert.That(merged.Select(stage => Finish(stage).Verdict), Is.EqualTo(Enumerable.Repeat(Verdict.Invalid, 3)));
    }

    private static CampaignResult Finish(IStageResult stage) =>
        new(new Campaign("pull-request", IsComplete: false, [Run]), [CampaignSample.Outcome(Run, Verdict.Valid)])
        {
            Stages = [stage],
        };

    private sealed record Spelling(Verdict Verdict) : IStageResult
    {
        public StageReport Describe(CampaignResult result) =>
            new("spelling", [new("words", Verdict, "a word is misspelt")]);

        public IStageResult Merge(IStageResult later) => ((Spelling)later).Verdict > Verdict ? later : this;
    }
}
