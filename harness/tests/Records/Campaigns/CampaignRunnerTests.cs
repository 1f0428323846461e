using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CampaignRunnerTests : IDisposable, ICampaignObserver
{
    private readonly TestFolder _folder = new();
    private readonly ManualTime _time = new();
    private readonly List<string> _begun = [];

    /// <summary>What becomes of each run; the rest is valid.</summary>
    private readonly Dictionary<string, Queue<Func<RunVerdict>>> _answers = [];

    private readonly WorkQueue _queue;
    private double _slowness = 1;

    public CampaignRunnerTests() => _queue = FakeMachine.OpenQueue(_time);

    public void Dispose()
    {
        _queue.Dispose();
        _folder.Dispose();
    }

    [Test]
    public async Task The_longest_runs_come_first()
    {
        var result = await RunAsync(CampaignSample.Run("short", 5), CampaignSample.Run("long", 60), CampaignSample.Run("middle", 20));

        Assert.Multiple(() =>
        {
            Assert.That(_begun, Is.EqualTo(["long", "middle", "short"]));
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
        });
    }

    [Test]
    public async Task A_run_that_fails_is_tried_again_at_the_end_and_stops_nothing()
    {
        Answer("a", () => throw new InvalidOperationException("no room"));

        var result = await RunAsync(CampaignSample.Run("a", 30), CampaignSample.Run("b"));

        Assert.Multiple(() =>
        {
            Assert.That(_begun, Is.EqualTo(["a", "b", "a"]));
            Assert.That(result.Outcomes[0].Entry.Error, Does.Contain("no room"));
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
        });
    }

    [Test]
    public async Task A_run_that_is_given_up_stays_in_later_rounds_and_is_run_again_only_on_resume()
    {
        Answer("a", () => throw new DeadlineException("given up while waiting for the step bootstrap"));
        var night = new Campaign("nightly", IsComplete: false, [CampaignSample.Run("a", 30), CampaignSample.Run("b")]);
        using (var own = new CommandJournal([]))
        using (var journal = new CampaignJournal(new(_folder.Path, IsResumed: false), own, PlanSample.Faults))
        {
            var runner = new CampaignRunner(CarryOutAsync, journal, this, _queue);
            await runner.RunAsync(night, Timeout.InfiniteTimeSpan, CancellationToken.None);
            var result = await runner.RunAsync(night, Timeout.InfiniteTimeSpan, CancellationToken.None);

            Assert.That((string.Join(' ', _begun), result.Verdict), Is.EqualTo(("a b", Verdict.Unknown)));
            Assert.That(CampaignConclusion.Of(result, "."), Does.Contain("while waiting for the step bootstrap"));
        }

        Assert.That(JournalFile.Read<CampaignEntry>(_folder.At("runs.jsonl"))[0].GivenUp, Is.True);
        Assert.That((await RunAsync([.. night.Runs])).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [Test]
    public async Task An_invalid_run_is_not_retried()
    {
        Answer("a", () => CampaignSample.Judgement(Verdict.Invalid));

        var result = await RunAsync(CampaignSample.Run("a"), CampaignSample.Run("b"));

        Assert.Multiple(() =>
        {
            Assert.That(_begun, Has.Count.EqualTo(2));
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
        });
    }

    [Test]
    public async Task A_run_that_stays_unknown_makes_the_campaign_unknown()
    {
        Answer("a", () => CampaignSample.Judgement(Verdict.Unknown), () => CampaignSample.Judgement(Verdict.Unknown));

        var result = await RunAsync(CampaignSample.Run("a"), CampaignSample.Run("b"));

        Assert.Multiple(() =>
        {
            Assert.That(_begun, Is.EqualTo(["a", "b", "a"]));
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        });
    }

    [Test]
    public async Task The_campaign_gives_up_after_three_runs_fail_to_execute()
    {
        foreach (var name in (string[])["a", "b", "c", "d", "e"])
            Answer(name, () => throw new InvalidOperationException("no node"));

        var result = await RunAsync([.. "abcde".Select(name => CampaignSample.Run($"{name}"))]);

        Assert.Multiple(() =>
        {
            Assert.That(_begun, Has.Count.EqualTo(3));
            Assert.That(result.IsFailure, Is.True);
        });
    }

    [TestCase(true, false, Verdict.Unknown)]
    [TestCase(false, true, Verdict.Unknown)]
    [TestCase(false, false, Verdict.Valid)]
    public async Task Runs_beyond_the_budget_are_skipped_and_make_a_campaign_that_needs_them_unknown(
        bool isComplete, bool needsEveryRun, Verdict verdict)
    {
        // Each run takes its 40 s and 15 s more: the third does not fit into two minutes, the short one does.
        var result = await RunAsync(
            new Campaign("night", isComplete, [CampaignSample.Run("a", 40), CampaignSample.Run("b", 40), CampaignSample.Run("c", 40), CampaignSample.Run("d", 0)])
            {
                NeedsEveryRun = needsEveryRun,
            },
            TimeSpan.FromSeconds(126),
            CancellationToken.None);

        Assert.Multiple(() =>
        {
            Assert.That(_begun, Is.EqualTo(["a", "b", "d"]));
            Assert.That(result.Left.Select(run => run.Name), Is.EqualTo(["c"]));
            Assert.That(result.Verdict, Is.EqualTo(verdict));
        });
    }

    [Test]
    public async Task Runs_recorded_before_a_kill_are_not_repeated()
    {
        Answer("a", () => CampaignSample.Judgement(Verdict.Invalid));
        CampaignRun[] runs = [CampaignSample.Run("a", 30), CampaignSample.Run("b", 20), CampaignSample.Run("c", 10)];
        using var killed = new CancellationTokenSource();
        Answer("b", () =>
        {
            killed.Cancel();
            throw new OperationCanceledException(killed.Token);
        });
        await RunAsync(new Campaign("gate", IsComplete: true, [.. runs]), Timeout.InfiniteTimeSpan, killed.Token);
        await File.AppendAllTextAsync(_folder.At("runs.jsonl"), "{\"Id\":\"b regi");

        var result = await RunAsync(runs);

        Assert.Multiple(() =>
        {
            Assert.That(_begun, Is.EqualTo(["a", "b", "b", "c"]));
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
            Assert.That(result.Left, Is.Empty);
            Assert.That(File.ReadAllLines(_folder.At("runs.jsonl")), Has.Length.EqualTo(3));
        });
    }

    [Test]
    public async Task Of_the_runs_that_show_only_one_known_issue_one_keeps_its_disks()
    {
        var invalid = CampaignSample.Judgement(Verdict.Invalid);
        var known = invalid with { Causes = [.. invalid.Causes.Select(cause => cause with { Known = "K-1 link" })] };
        Answer("known", () => known);
        Answer("again", () => known);
        Answer("bad", () => invalid);
        var result =
            await RunAsync(CampaignSample.Run("known"), CampaignSample.Run("again"), CampaignSample.Run("bad"));
        var runs = result.Outcomes.Select(
            one => (IsBad: one.Run.Name == "bad", Folder: new RunFolder(one.Entry.Folder!))).ToList();
        runs.ForEach(run => File.WriteAllText(run.Folder.History, ""));

        CampaignStorage.Reduce(
            new CampaignResult(result.Campaign, [.. result.Outcomes.Select(one => one with { AcceptsKnown = true })]),
            CancellationToken.None);

        Assert.That(
            runs.Select(
                run => (run.IsBad, Directory.Exists(run.Folder.Captures), Path.GetExtension(run.Folder.History))),
            Is.EquivalentTo([(true, true, ".jsonl"), (false, true, ".gz"), (false, false, ".gz")]));
    }

    [Test]
    public async Task The_disks_of_valid_runs_are_removed_and_those_of_others_kept()
    {
        Answer("bad", () => CampaignSample.Judgement(Verdict.Invalid));

        var result = await RunAsync(CampaignSample.Run("good"), CampaignSample.Run("bad"));

        Assert.That(
            result.Outcomes.Select(outcome => (outcome.Run.Name, Directory.Exists(new RunFolder(outcome.Entry.Folder!).Captures))),
            Is.EquivalentTo([("good", false), ("bad", true)]));
    }

    [Test]
    public async Task Only_one_run_is_repeated_for_each_fault_that_no_run_reached()
    {
        foreach (var name in (string[])["a", "b", "c"])
            Answer(name, () => Missing("reset"), () => Missing("reset"));
        Answer("d", () => Missing("idle"), () => Missing("idle"));

        await RunAsync(CampaignSample.Run("a", 40), CampaignSample.Run("b", 30), CampaignSample.Run("c", 20), CampaignSample.Run("d", 10));

        Assert.That(_begun, Is.EqualTo(["a", "b", "c", "d", "a", "d"]));

        static RunVerdict Missing(string fault) => new(
            [CampaignSample.Judgement(Verdict.Valid).Results[0] with { NotTested = [new(UntestedReason.NotReached, fault, "why")] }]);
    }

    [Test]
    [Category("Slow")]
    public async Task A_nightly_uses_and_shares_its_budget_on_fast_and_slow_machines(
        [Values(0.6, 1, 3)] double slowness)
    {
        _slowness = slowness;

        var result = await RunAsync(Night(), TimeSpan.FromMinutes(30), CancellationToken.None);

        var minutes = result.Outcomes.ToLookup(run => run.Run.Plan.Scenario is null, run => run.Entry.Seconds / 60);
        Assert.That(minutes[true].Sum() + minutes[false].Sum(), Is.InRange(28.9, 30.5));
        // The scenarios take 20 minutes at the usual speed, and get at most three quarters of the night.
        Assert.That(minutes[false].Sum(), Is.EqualTo(Math.Min(20 * slowness, 22.5)).Within(2));
        Assert.That(result.Outcomes.Take(2).Select(outcome => outcome.Run.Name), Is.EqualTo(["g1", "s1"]));
        Assert.That((result.Left.Length, result.Verdict), Is.EqualTo((0, Verdict.Valid)));
    }

    [Test]
    public async Task A_nightly_repeats_an_undecided_run_at_once_and_keeps_its_runs_on_resume()
    {
        Answer("g1", () => CampaignSample.Judgement(Verdict.Unknown));

        await RunAsync(Night(), TimeSpan.FromSeconds(135), CancellationToken.None);
        var resumed = await RunAsync(Night(), TimeSpan.Zero, CancellationToken.None);

        Assert.That(_begun, Is.EqualTo(["g1", "g1", "s1"]));
        Assert.That((resumed.Campaign.Runs.Length, resumed.Verdict), Is.EqualTo((2, Verdict.Valid)));
    }

    [TestCase(true, ExpectedResult = "long")]
    [TestCase(false, ExpectedResult = "")]
    public async Task<string> A_night_starts_a_run_that_may_not_fit_only_if_it_is_the_users(bool isFromFile)
    {
        var night = Night() with { Runs = [CampaignSample.Run("long", 60) with { IsFromFile = isFromFile }] };

        await RunAsync(night, TimeSpan.FromSeconds(30), CancellationToken.None);

        return string.Join(' ', _begun);
    }

    [Test]
    public async Task A_nightly_does_not_need_the_run_that_its_end_cuts_short()
    {
        using var end = new CancellationTokenSource();
        Answer("s1", () =>
        {
            end.Cancel();
            throw new OperationCanceledException(end.Token);
        });

        var result = await RunAsync(Night(), TimeSpan.FromHours(1), end.Token);

        Assert.That(result.Campaign.Runs.Select(run => run.Name), Is.EqualTo(["g1"]));
    }

    [TestCase(true, ExpectedResult = "a b a")]
    [TestCase(false, ExpectedResult = "a b")]
    public async Task<string> Retries_can_be_turned_off(bool retries)
    {
        Answer("a", () => CampaignSample.Judgement(Verdict.Unknown));
        var campaign = new Campaign("gate", IsComplete: true, [CampaignSample.Run("a", 30), CampaignSample.Run("b")]);
        using var own = new CommandJournal([]);
        using var journal = new CampaignJournal(new(_folder.Path, IsResumed: false), own, PlanSample.Faults);

        await new CampaignRunner(CarryOutAsync, journal, this, _queue) { Retries = () => retries }
            .RunAsync(campaign, Timeout.InfiniteTimeSpan, CancellationToken.None);

        return string.Join(' ', _begun);
    }

    public void Begins(CampaignRun run, int done, TimeSpan expected) => _begun.Add(run.Name);

    public void Ended(CampaignOutcome outcome)
    {
    }

    private static Campaign Night()
    {
        var generated = Enumerable.Range(1, 60).Select(number => CampaignSample.Run($"g{number}", 40));
        var scenarios = Enumerable.Range(1, 60).Select(number => CampaignSample.Scenario($"s{number}"));
        return new Campaign("nightly", IsComplete: false, [.. generated, .. scenarios]) { FillsBudget = true };
    }

    private void Answer(string name, params Func<RunVerdict>[] answers) => _answers[name] = new Queue<Func<RunVerdict>>(answers);

    private Task<CampaignResult> RunAsync(params CampaignRun[] runs) => RunAsync(new Campaign("gate", IsComplete: true, [.. runs]), Timeout.InfiniteTimeSpan, CancellationToken.None);

    private async Task<CampaignResult> RunAsync(Campaign campaign, TimeSpan budget, CancellationToken stop)
    {
        using var own = new CommandJournal([]);
        using var journal = new CampaignJournal(new(_folder.Path, IsResumed: false), own, PlanSample.Faults);
        return await new CampaignRunner(CarryOutAsync, journal, this, _queue).RunAsync(campaign, budget, stop);
    }

    private async Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken end)
    {
        _time.Advance(CampaignTimes.Usual(run.Plan) * _slowness);
        var verdict = _answers.TryGetValue(run.Name, out var answers) && answers.TryDequeue(out var answer) ? answer() : CampaignSample.Judgement(Verdict.Valid);
        var folder = new RunFolder(_folder.At($"{_begun.Count}"));
        Directory.CreateDirectory(folder.Captures);
        await using var file = File.Create(folder.Verdict);
        VerdictFile.Write(verdict, file);
        return new JudgedRun(folder, verdict);
    }
}
