using System.Collections.Concurrent;
using System.Threading.Channels;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

/// <summary>The runner with two jobs. Each run lasts until the test ends it.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CampaignJobsTests : IDisposable, ICampaignObserver
{
    private readonly TestFolder _folder = new();
    private readonly List<string> _events = [];
    private readonly Channel<string> _ended = Channel.CreateUnbounded<string>();
    private readonly ConcurrentDictionary<string, Channel<Verdict>> _verdicts = new(StringComparer.Ordinal);
    private readonly WorkQueue _queue = FakeMachine.OpenQueue();
    private Action? _began;

    public void Dispose()
    {
        _queue.Dispose();
        _folder.Dispose();
    }

    [Test]
    public async Task A_free_job_takes_the_longest_run_that_is_left()
    {
        var running = RunAsync(failsEarly: false, CancellationToken.None);

        await EndAsync(("b", Verdict.Valid), ("c", Verdict.Invalid), ("a", Verdict.Valid));

        Assert.That((await running).Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(_events, Is.EqualTo(["+a", "+b", "-b", "+c", "-c", "-a"]));
    }

    [Test]
    public async Task Undecided_runs_are_repeated_alone_after_all_first_attempts()
    {
        var running = RunAsync(failsEarly: false, CancellationToken.None);

        await EndAsync(("a", Verdict.Unknown), ("b", Verdict.Unknown), ("c", Verdict.Valid));
        await EndAsync(("a", Verdict.Valid), ("b", Verdict.Valid));

        Assert.That((await running).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(_events, Is.EqualTo(["+a", "+b", "-a", "+c", "-b", "-c", "+a", "-a", "+b", "-b"]));
    }

    [Test]
    public async Task In_a_pull_request_one_job_takes_the_shortest_run()
    {
        var running = RunAsync(failsEarly: true, CancellationToken.None);

        await EndAsync(("c", Verdict.Valid), ("b", Verdict.Valid), ("a", Verdict.Valid));

        await running;
        Assert.That(_events, Is.EqualTo(["+c", "+a", "-c", "+b", "-b", "-a"]));
    }

    [Test]
    public async Task The_repeat_of_an_undecided_run_waits_for_all_other_work()
    {
        var other = await _queue.EnterAsync(new(WorkKind.Life, Nodes: 1, Cores: 0), CancellationToken.None);
        var running = RunAsync(failsEarly: false, CancellationToken.None);

        var isAlone = false;
        _began = () => isAlone = _queue.Items == 1;
        await EndAsync(("a", Verdict.Unknown), ("b", Verdict.Valid), ("c", Verdict.Valid));
        await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
        other.Dispose();
        await EndAsync(("a", Verdict.Valid));

        Assert.That(((await running).Verdict, isAlone), Is.EqualTo((Verdict.Valid, true)));
    }

    [Test]
    public async Task A_stop_abandons_every_running_run_and_keeps_the_finished_ones()
    {
        using var stop = new CancellationTokenSource();
        var running = RunAsync(failsEarly: false, stop.Token);
        await EndAsync(("b", Verdict.Valid));

        await stop.CancelAsync();

        Assert.That((await running).Left.Select(run => run.Name), Is.EquivalentTo(["a", "c"]));
        Assert.That(JournalFile.Read<CampaignEntry>(_folder.At("runs.jsonl")), Has.Count.EqualTo(1));
    }

    public void Begins(CampaignRun run, int done, TimeSpan expected) => _events.Add($"+{run.Name}");

    public void Ended(CampaignOutcome outcome)
    {
        _events.Add($"-{outcome.Run.Name}");
        _ended.Writer.TryWrite(outcome.Run.Name);
    }

    private Channel<Verdict> VerdictsOf(string name) => _verdicts.GetOrAdd(name, _ => Channel.CreateUnbounded<Verdict>());

    private async Task EndAsync(params (string Name, Verdict Verdict)[] runs)
    {
        foreach (var (name, verdict) in runs)
        {
            await VerdictsOf(name).Writer.WriteAsync(verdict);
            await _ended.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1));
        }
    }

    private async Task<CampaignResult> RunAsync(bool failsEarly, CancellationToken stop)
    {
        var campaign = new Campaign(
            "gate",
            IsComplete: true,
            [CampaignSample.Run("c", 10), CampaignSample.Run("a", 30), CampaignSample.Run("b", 20)]);
        using var own = new CommandJournal([]);
        using var journal = new CampaignJournal(new(_folder.Path, IsResumed: false), own, PlanSample.Faults);
        var runner = new CampaignRunner(CarryOutAsync, journal, this, _queue) { Jobs = 2, FailsEarly = failsEarly };
        return await runner.RunAsync(campaign, Timeout.InfiniteTimeSpan, stop);
    }

    private async Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken end)
    {
        _began?.Invoke();
        return new(
            new RunFolder(_folder.At(run.Name)),
            CampaignSample.Judgement(await VerdictsOf(run.Name).Reader.ReadAsync(end)));
    }
}
