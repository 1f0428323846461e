using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class OldDifferencesTests
{
    private const string Failure = "GET k gives 2";

    [TestCase(Severity.WrongAnswer, Failure, Failure, ExpectedResult = Verdict.Valid)]
    [TestCase(Severity.Outage, Failure, Failure, ExpectedResult = Verdict.Valid)]
    [TestCase(Severity.Grave, Failure, Failure, ExpectedResult = Verdict.Invalid)]
    [TestCase(Severity.WrongAnswer, "GET k gives 3", Failure, ExpectedResult = Verdict.Invalid)]
    [TestCase(Severity.WrongAnswer, null, Failure, ExpectedResult = Verdict.Invalid)]
    [TestCase(Severity.WrongAnswer, null, null, ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> Only_an_equal_failure_that_is_not_grave_is_old(
        Severity severity, string? lastGood, string? candidate)
    {
        var report = await OldDifferences.MarkAsync(
            Create(severity), (_, isOld) => Task.FromResult(isOld ? lastGood : candidate));

        return report.Verdict;
    }

    [TestCase(null, ExpectedResult = 0)]
    [TestCase(Severity.WrongAnswer, ExpectedResult = 0)]
    [TestCase(Severity.Grave, ExpectedResult = 1)]
    public async Task<int> An_old_failure_stays_old_and_clears_nothing_worse(Severity? earlier)
    {
        using var store = new TestFolder();
        var folder = CampaignFolder.Open(store.Path, new Dictionary<string, string>(), DateTimeOffset.UnixEpoch);
        var plan = JournalSample.Plan(new("nightly", IsComplete: false, [CampaignSample.Run("random")]));
        var run = new JournalRecord.RunEnded(
            plan.Campaign.Runs[0],
            new(plan.Campaign.Runs[0].Id, Seconds: 20, "random/1", Error: null),
            CampaignSample.Judgement(Verdict.Valid));
        var report = Create(Severity.WrongAnswer);
        var marked = await OldDifferences.MarkAsync(report, (_, _) => Task.FromResult<string?>(Failure));
        if (earlier is { } severity)
            JournalSample.Write(folder, plan, Record(Create(severity)));
        JournalSample.Write(folder, plan, run, Record(report), Record(marked), JournalSample.End);

        var judged = await CommandLineRun.OfAsync("judge", folder.Root);

        Assert.That(judged.Error, Is.Empty);
        return judged.Code;

        static JournalRecord.Answered Record(TwinReport report) => new(IsLives: false, report);
    }

    private static TwinReport Create(Severity severity) => new(TwinReport.Clear, "encrypted", 1)
    {
        Protocols = [new("redis", 9, 1, 2, [])],
        Differences =
            [new("redis: GET differs", ["GET k"], "GET", "1", "2") { Severity = severity, ReproductionFile = "a.txt" }],
    };
}
