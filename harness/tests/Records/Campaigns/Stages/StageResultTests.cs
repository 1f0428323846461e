using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Stages;

internal sealed class StageResultTests
{
    private static readonly CampaignRun Run = CampaignSample.Run("random");

    [TestCase(Verdict.Invalid)]
    [TestCase(Verdict.Unknown)]
    public void A_new_stage_decides_the_verdict_and_appears_in_every_report(Verdict verdict)
    {
        var result = Finish(new Spelling(verdict));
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
        var wrong = equal with { Differences = [new("GET differs", ["GET k"], "GET", "1", "2")] };
        var reused = equal with { Differences = [new("a nonce is used twice", [], "violations", "", "")] };

        var result = JournalSample.Decide(
            Attempt(Verdict.Invalid, wrong, reused), Attempt(Verdict.Valid, equal, equal));

        IStageResult[] stages =
            [result.Find<FixedBugsResult>()!, result.Find<AnswersResult>()!, result.Find<LivesResult>()!];
        Assert.That(stages.Select(stage => Finish(stage).Verdict), Is.All.EqualTo(Verdict.Invalid));

        static StoredJournal Attempt(Verdict bug, TwinReport answers, TwinReport lives) => JournalSample.Pass(
            new JournalRecord.BugTested(new("U-1", "it was tested") { Verdict = bug }),
            new JournalRecord.Answered(IsLives: false, answers),
            new JournalRecord.Answered(IsLives: true, lives));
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
    }
}
