using System.Collections.Concurrent;
using System.Threading.Channels;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

/// <summary>The runner with two jobs. Each run lasts until the test ends it.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CampaignJobsTests : IDisposable, ICampaignObserver
{
    private readonly TestFolder _folder = new();
    private readonly List<string> _events = [];
    private readonly Channel<string> _ended = Channel.CreateUnbounded<string>();
    private readonly ConcurrentDictionary<string, Channel<Verdict>> _verdicts = new(StringComparer.Ordinal);

    public void Dispose() => _folder.Dispose();

    [Test]
    public async Task A_free_job_takes_the_longest_run_that_is_left()
    {
        var running = RunAsync(CancellationToken.None);

        await EndAsync(("b", Verdict.Valid), ("c", Verdict.Invalid), ("a", Verdict.Valid));

        Assert.That((await running).Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(_events, Is.EqualTo(["+a", "+b", "-b", "+c", "-c", "-a"]));
    }

    [Test]
    public async Task Undecided_runs_are_repeated_alone_after_all_first_attempts()
    {
        var running = RunAsync(CancellationToken.None);

        await EndAsync(("a", Verdict.Unknown), ("b", Verdict.Unknown), ("c", Verdict.Valid));
        await EndAsync(("a", Verdict.Valid), ("b", Verdict.Valid));

        Assert.That((await running).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(_events, Is.EqualTo(["+a", "+b", "-a", "+c", "-b", "-c", "+a", "-a", "+b", "-b"]));
    }

    [Test]
    public async Task Beside_other_work_the_shortest_runs_go_one_at_a_time_and_repeats_wait()
    {
        var other = new TaskCompletionSource();
        var running = RunAsync(other.Task, CancellationToken.None);

        await EndAsync(("c", Verdict.Unknown), ("b", Verdict.Valid), ("a", Verdict.Valid));
        await VerdictsOf("c").Writer.WriteAsync(Verdict.Valid);
        _events.Add("alone");
        other.SetResult();

        Assert.That((await running).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(_events, Is.EqualTo(["+c", "-c", "+b", "-b", "+a", "-a", "alone", "+c", "-c"]));
    }

    [Test]
    public async Task When_the_other_work_ends_the_free_job_starts_at_once()
    {
        var other = new TaskCompletionSource();
        var running = RunAsync(other.Task, CancellationToken.None);

        other.SetResult();
        await EndAsync(("a", Verdict.Valid), ("b", Verdict.Valid), ("c", Verdict.Valid));

        await running;
        Assert.That(_events, Is.EqualTo(["+c", "+a", "-a", "+b", "-b", "-c"]));
    }

    [Test]
    public async Task After_the_peak_of_other_work_the_free_job_takes_the_longest_run_and_repeats_still_wait()
    {
        var (other, peak) = (new TaskCompletionSource(), new TaskCompletionSource());
        var running = RunAsync(other.Task, peak.Task, CancellationToken.None);

        peak.SetResult();
        await EndAsync(("a", Verdict.Valid), ("b", Verdict.Valid), ("c", Verdict.Unknown));
        await VerdictsOf("c").Writer.WriteAsync(Verdict.Valid);
        _events.Add("alone");
        other.SetResult();

        await running;
        Assert.That(_events, Is.EqualTo(["+c", "+a", "-a", "+b", "-b", "-c", "alone", "+c", "-c"]));
    }

    [Test]
    public async Task A_stop_abandons_every_running_run_and_keeps_the_finished_ones()
    {
        using var stop = new CancellationTokenSource();
        var running = RunAsync(stop.Token);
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

    private Task<CampaignResult> RunAsync(CancellationToken stop) => RunAsync(Task.CompletedTask, stop);

    private Task<CampaignResult> RunAsync(Task earlier, CancellationToken stop) => RunAsync(earlier, earlier, stop);

    private async Task<CampaignResult> RunAsync(Task earlier, Task peak, CancellationToken stop)
    {
        var campaign = new Campaign(
            "gate",
            IsComplete: true,
            [CampaignSample.Run("c", 10), CampaignSample.Run("a", 30), CampaignSample.Run("b", 20)]);
        using var journal = new Journal<CampaignEntry>(_folder.At("runs.jsonl"));
        var runner = new CampaignRunner(CarryOutAsync, journal, this, new ManualTime())
        {
            Jobs = 2,
            JobsBeside = 1,
            Earlier = earlier,
            EarlierPeak = peak,
        };
        return await runner.RunAsync(campaign, Timeout.InfiniteTimeSpan, stop);
    }

    private async Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken end) => new(
        new RunFolder(_folder.At(run.Name)),
        CampaignSample.Judgement(await VerdictsOf(run.Name).Reader.ReadAsync(end)));
}
