using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal sealed class SpareRunsTests : ICampaignObserver
{
    [TestCase(0, 120, Verdict.Valid, ExpectedResult = "Valid: needed spare; left out: long")]
    [TestCase(0, 120, Verdict.Invalid, ExpectedResult = "Invalid: needed spare; left out: long")]
    [TestCase(0, 120, Verdict.Unknown, ExpectedResult = "Unknown: needed spare spare; left out: long")]
    [TestCase(10, 120, Verdict.Invalid, ExpectedResult = "Valid: needed; left out: long spare")]
    [TestCase(0, 10, Verdict.Invalid, ExpectedResult = "Valid: needed; left out: long spare")]
    public async Task<string> A_spare_run_needs_idle_time_and_then_counts(int backlog, int seconds, Verdict ofSpare)
    {
        using var folder = new TestFolder();
        var time = new FakeTimeProvider();
        using var queue = new WorkQueue(new FakeMachine { Backlog = backlog }, time, Timeout.InfiniteTimeSpan, default);
        using var own = new CommandJournal([]);
        using var journal = new CampaignJournal(new(folder.Path, IsResumed: false), own, PlanSample.Faults);
        CampaignRun[] runs = [Spare("long", 600), Spare("spare", 5), CampaignSample.Run("needed")];
        var runner = new CampaignRunner(CarryOutAsync, journal, this, queue)
        {
            SpareTime = () => TimeSpan.FromSeconds(seconds) - queue.Elapsed,
        };

        var campaign = new Campaign("pull-request", IsComplete: false, [.. runs]) { NeedsEveryRun = true };
        var running = runner.RunAsync(campaign, Timeout.InfiniteTimeSpan, CancellationToken.None);
        for (; !running.IsCompleted; await Task.Delay(5))
            time.Advance(TimeSpan.FromSeconds(queue.Items == 0 ? 1 : 0));

        var result = await running;
        return $"{result.Verdict}: {string.Join(' ', result.Outcomes.Select(one => one.Run.Name))}; left out: "
            + string.Join(' ', result.Gaps.Select(gap => gap.Item.Name));

        static CampaignRun Spare(string name, int length) => CampaignSample.Run(name, length) with { IsSpare = true };

        Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken end)
        {
            var place = new RunFolder(folder.At(run.Name));
            Directory.CreateDirectory(place.Captures);
            var verdict = CampaignSample.Judgement(run.IsSpare ? ofSpare : Verdict.Valid);
            using var file = File.Create(place.Verdict);
            VerdictFile.Write(verdict, file);
            return Task.FromResult(new JudgedRun(place, verdict));
        }
    }

    public void Begins(CampaignRun run, int done, TimeSpan expected)
    {
    }

    public void Ended(CampaignOutcome outcome)
    {
    }
}
