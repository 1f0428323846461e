using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Execution;

/// <summary>What the executor keeps a plan from: avoided moments, endless waits, and a second node down.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Parallelizable(ParallelScope.All)]
internal sealed class PlanGuardTests
{
    private static readonly AvoidedFault AfterBootstrap =
        new(AvoidedFault.Restarts) { From = RolloutAction.Bootstrap, Until = RolloutAction.Bootstrap };

    private readonly MemoryCluster _cluster = new();
    private readonly ClientGate _clients = new();
    private readonly MemoryControl _control;
    private EventList _events = new(new FastTime(40));
    private PlanSettings _settings = PlanSample.Settings;
    private bool _overlap;
    private INode? _lost;

    public PlanGuardTests() => _control = new MemoryControl(_cluster);

    /// <summary>Faults and steps in the order in which they began and ended.</summary>
    private string Order => string.Join(' ', _events.All
        .Where(happened => happened.Kind
            is RunEventKind.FaultBegin or RunEventKind.FaultEnd or RunEventKind.RolloutBegin or RunEventKind.RolloutEnd)
        .Select(happened => happened.Kind));

    private IEnumerable<FaultOutcome> Outcomes => Data<FaultWitnessed>().Select(result => result.Outcome);

    [SetUp]
    public Task StartCluster() => _cluster.StartAsync(CancellationToken.None);

    [Test]
    public async Task A_fault_that_shares_the_target_of_an_avoided_one_is_injected()
    {
        await RunAsync(
            new AvoidedFault("all") { Except = "delay" },
            PlanSample.Kill("f1", "n2"),
            PlanSample.Begin("f2", new FakeDelay(), FaultTarget.SameAs("f1"), After("f1")),
            PlanSample.End("f1", 1_000),
            PlanSample.End("f2"));

        Assert.Multiple(() =>
        {
            var begun = _events.All.Single(happened => happened.Data is FaultBegan);
            Assert.That((begun.Name, begun.Nodes.Single()), Is.EqualTo(("delay", "n2")));
            Assert.That(Outcomes.First(), Is.EqualTo(FaultOutcome.Avoided));
            Assert.That(Data<PlanBegan>().Single().Avoided.Single().Name, Is.EqualTo("all"));
        });
    }

    [Test]
    public async Task A_restart_during_a_step_is_postponed_until_every_node_is_registered()
    {
        var asked = 0;
        var isRegistered = false;
        _control.IsRegistered = _ => isRegistered = Interlocked.Increment(ref asked) > 6;
        var wasRegistered = false;
        _events.Timeline.Recorded += happened => wasRegistered |= happened.Kind == RunEventKind.FaultBegin && isRegistered;

        await RunAsync(
            AfterBootstrap with { Registered = true },
            PlanSample.Rollout(RolloutAction.Bootstrap),
            PlanSample.Kill("f1", "n2", new Trigger { During = RolloutAction.Bootstrap }),
            PlanSample.End("f1"));

        Assert.That((Order, wasRegistered), Is.EqualTo(("rollout-begin rollout-end fault-begin fault-end", true)));
    }

    [Test]
    public async Task A_restart_is_left_out_if_the_entries_never_come()
    {
        await RunAsync(
            AfterBootstrap with { Entries = 5 },
            PlanSample.Rollout(RolloutAction.Bootstrap),
            PlanSample.Kill("f1", "n2", After(RolloutAction.Bootstrap)),
            PlanSample.End("f1"));

        Assert.That(Order, Is.EqualTo("rollout-begin rollout-end"));
    }

    [Test]
    public async Task A_step_that_opens_a_window_waits_until_the_fault_is_healed()
    {
        await RunAsync(
            AfterBootstrap,
            PlanSample.Kill("f1", "n2"),
            PlanSample.End("f1", 2),
            PlanSample.Rollout(RolloutAction.Bootstrap, new Trigger { During = "f1" }));

        Assert.That(Order, Is.EqualTo("fault-begin fault-end rollout-begin rollout-end"));
    }

    [Test]
    public async Task A_fault_that_must_span_an_avoided_rollout_step_is_skipped()
    {
        await RunAsync(
            AfterBootstrap,
            PlanSample.Kill("f1", "n2"),
            PlanSample.Rollout(RolloutAction.Bootstrap, After("f1")),
            PlanSample.End("f1") with { When = After(RolloutAction.Bootstrap) });

        Assert.That((Order, Outcomes.Single()), Is.EqualTo(("rollout-begin rollout-end", FaultOutcome.Avoided)));
    }

    [Test]
    public async Task A_window_that_only_a_later_step_closes_leaves_the_fault_out()
    {
        await RunAsync(
            new AvoidedFault("kill") { Until = RolloutAction.Bootstrap },
            PlanSample.Kill("f1", "n2"),
            PlanSample.End("f1"),
            PlanSample.Rollout(RolloutAction.Bootstrap, After("f1-end")),
            PlanSample.Kill("f2", "n2", After(RolloutAction.Bootstrap)),
            PlanSample.End("f2"));

        Assert.That(Order, Is.EqualTo("rollout-begin rollout-end fault-begin fault-end"));
    }

    [Test]
    public async Task On_a_stuck_cluster_a_wait_expires_and_then_the_plan_is_given_up()
    {
        var waits = Enumerable.Range(1, 50).Select(number => new WaitStep
        {
            Id = $"w{number}",
            When = new Trigger { After = number == 1 ? [] : [$"w{number - 1}"], Entries = 50 },
        });

        await RunAsync(null, [.. waits, PlanSample.Rollout(RolloutAction.Bootstrap, After("w50"))]);

        Assert.Multiple(() =>
        {
            Assert.That(Data<WaitExpired>().First(), Is.EqualTo(new WaitExpired("w1", "50 more log entries (0 so far)")));
            Assert.That(Data<PlanStuck>().Count(), Is.EqualTo(1));
            Assert.That(Order, Is.Empty);
        });
    }

    [Test]
    public async Task A_long_wait_goes_on_while_the_log_grows()
    {
        var committed = 0UL;
        _control.Position = _ => new LogPosition(Interlocked.Add(ref committed, 20), 0);

        await RunAsync(null, PlanSample.Rollout(RolloutAction.Bootstrap, new Trigger { Entries = 20_000 }));

        Assert.That((Order, Data<WaitExpired>().Count()), Is.EqualTo(("rollout-begin rollout-end", 0)));
    }

    [Test]
    public async Task No_second_node_is_taken_down_while_the_first_is_not_back()
    {
        _cluster.MemoryNodes[2].Die("panic");

        await RunAsync(null, PlanSample.Kill("f1", "n2"), PlanSample.End("f1"));

        Assert.That(_cluster.MemoryNodes[1].Calls, Does.Not.Contain("kill"));
        Assert.That(Outcomes, Is.EqualTo(new[] { FaultOutcome.NotReached }));
    }

    [Test]
    public async Task The_plan_ends_when_a_step_fails_while_a_node_is_lost()
    {
        _cluster.MemoryNodes[2].Die("panic");
        _lost = _cluster.Nodes[2];

        await RunAsync(
            null,
            PlanSample.Rollout(RolloutAction.ConfirmCapability),
            PlanSample.Begin("f1", new FakeDelay(), "n2", After(RolloutAction.ConfirmCapability)),
            PlanSample.End("f1"));

        Assert.That(Order, Is.EqualTo("rollout-begin rollout-end"));
    }

    [Test]
    public async Task A_plan_may_take_down_two_nodes_on_purpose()
    {
        await RunAsync(
            null,
            PlanSample.Kill("f1", "n2"),
            PlanSample.Kill("f2", "n3", After("f1")),
            PlanSample.End("f2"),
            PlanSample.End("f1") with { When = After("f2-end") });

        Assert.That(Order, Is.EqualTo("fault-begin fault-begin fault-end fault-end"));
    }

    private static Trigger After(string step) => new() { After = [step] };

    private IEnumerable<T> Data<T>() => _events.All.Select(happened => happened.Data).OfType<T>();

    [Test]
    public async Task Overlapping_faults_wait_for_each_other_rather_than_cost_the_quorum()
    {
        _overlap = true;

        await RunAsync(null, PlanSample.Kill("f1", "n2"), PlanSample.End("f1", 2), PlanSample.Kill("f2", "n3", After("f1")), PlanSample.End("f2"));

        Assert.That(Order, Is.EqualTo("fault-begin fault-end fault-begin fault-end"));
    }

    [Test]
    public async Task Faults_that_a_known_issue_spaces_do_not_overlap_even_where_the_budget_allows_it()
    {
        _overlap = true;
        var second = PlanSample.Kill("f2", "n3", After("f1")) with { MayCostQuorum = true };
        Step[] steps = [PlanSample.Rollout(RolloutAction.Bootstrap), PlanSample.Kill("f1", "n2", After(RolloutAction.Bootstrap)), PlanSample.End("f1", 2), second, PlanSample.End("f2")];

        await RunAsync(AfterBootstrap with { Spaced = true }, steps);

        Assert.That(Order, Does.EndWith("fault-begin fault-end fault-begin fault-end"));
    }

    [Test]
    public async Task A_repeated_rotation_waits_for_the_faults_that_its_known_issue_avoids()
    {
        var rule = new AvoidedFault(AvoidedFault.Restarts) { From = RolloutAction.RotateStorage, Until = RolloutAction.RotateStorage };
        var again = PlanSample.Rollout(RolloutAction.RotateStorage, After("f1")) with { Id = "again", Key = 5 };
        var rollout = RolloutAction.InOrder.Select(action => PlanSample.Rollout(action));

        await RunAsync(rule, [.. rollout, PlanSample.Kill("f1", "n2", After(RolloutAction.RotateRaft)), PlanSample.End("f1", 2), again]);

        Assert.Multiple(() =>
        {
            Assert.That(Order, Does.EndWith("fault-begin fault-end rollout-begin rollout-end"));
            Assert.That(_cluster.Sidecar.Storage, Is.EqualTo(5));
        });
    }

    [Test]
    [Category("Slow")]
    public async Task A_fault_that_is_aimed_at_a_new_leader_hits_the_node_that_was_seen_to_win()
    {
        // The watch must see the first leader before the kill, even on a busy machine.
        _events = new(new FastTime(3));
        _control.Position = node => new LogPosition(1, 1) { Leads = node == _cluster.Leader, Term = _cluster.Leader?.Id == "n1" ? 1UL : 2UL };
        var aimed = PlanSample.Begin("f2", new FakeDelay(), FaultTarget.Observed, new Trigger { On = Moment.NewLeader });

        await RunAsync(null, PlanSample.Kill("f1", "n1", new Trigger { Delay = TimeSpan.FromSeconds(3) }), aimed, PlanSample.End("f2"), PlanSample.End("f1", 8));

        var order = _events.All.Where(happened => happened.Data is FaultBegan or RaftObserved { Change: RaftChange.LeaderElected });
        Assert.That(order.Select(happened => $"{happened.Name} {happened.Nodes[0]}"), Is.EqualTo(new[] { "kill n1", "leader-elected n2", "delay n2" }));
    }

    [Test]
    [Category("Slow")]
    public async Task A_node_whose_repair_failed_is_repaired_again_while_a_step_needs_it()
    {
        (_events, _overlap) = (new(new FastTime(10)), true);
        _cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
        _cluster.MemoryNodes[1].ResyncFails = () => !_events.Names(RunEventKind.RolloutBegin).Any();

        await RunAsync(
            null,
            PlanSample.Begin("f1", new FakeKill { WipesSidecar = true }, "n2"),
            PlanSample.End("f1"),
            PlanSample.Rollout(RolloutAction.ConfirmCapability, After("f1-end")));

        Assert.That(Data<RolloutEnded>().Single().Result, Is.EqualTo(RolloutResult.Done));
        Assert.That(Data<RolloutEnded>().Single().Attempts, Is.GreaterThan(1));
    }

    [TestCase(1, false)]
    [TestCase(3, true)]
    [Category("Slow")]
    public async Task A_dense_run_fills_the_awaited_log_if_it_has_several_groups(int groups, bool fills)
    {
        _settings = _settings with { Dense = true, Groups = groups };

        await RunAsync(null, PlanSample.Rollout(RolloutAction.ConfirmCapability, new Trigger { Entries = 3 }));

        Assert.That(_control.WasWritten, Is.EqualTo(fills));
    }

    [Test]
    public async Task A_follower_that_will_get_a_snapshot_is_paused_for_its_capture_and_resumed()
    {
        await RunAsync(null, PlanSample.Begin("f1", new FakeDelay { Lags = true }, "n3"), PlanSample.Capture("f1", "behind"), PlanSample.End("f1"));

        Assert.Multiple(() =>
        {
            Assert.That(_events.Names(RunEventKind.Capture), Is.EqualTo(new[] { "behind" }));
            Assert.That(_cluster.Nodes[2].State, Is.EqualTo(NodeState.Running));
        });
    }

    [Test]
    public async Task A_rewrap_is_dropped_with_a_fault_that_prepares_it_and_the_run_stays_decided()
    {
        _overlap = true;

        await RunAsync(
            new AvoidedFault("nodes"),
            PlanSample.Kill("f1", "n2"),
            PlanSample.End("f1"),
            new RolloutStep { Id = "rewrap", Action = RolloutAction.RewrapKeys, When = After("f1-end") });

        var result = new RolloutChecker([RolloutAction.RewrapKeys]).Check(new RunRecord { History = new History([]), Timeline = [.. _events.All] }, default);
        Assert.That((Order, result.Verdict, result.NotTested.Single().Name), Is.EqualTo(("", Verdict.Valid, RolloutAction.RewrapKeys)));
    }

    [Test]
    [Category("Slow")]
    public async Task A_late_fault_stream_drops_its_last_faults_and_their_dependents_but_not_the_ending()
    {
        _overlap = true;
        var committed = 0L;
        _control.Position = _ => new LogPosition((ulong)Interlocked.Add(ref committed, 20), 0);

        await RunAsync(
            null,
            new WaitStep { Id = "slow", When = new Trigger { At = PlanSample.Settings.TimeLimit + TimeSpan.FromSeconds(1) } },
            PlanSample.Kill("f1", "n2", After("slow") with { At = TimeSpan.FromSeconds(1) }),
            PlanSample.End("f1"),
            PlanSample.Kill("f2", "n3", new Trigger { During = "f1", On = Moment.Election }),
            PlanSample.End("f2"),
            PlanSample.Kill("f3", "n1", After("f2-end")),
            PlanSample.End("f3"));

        Assert.That(Data<FaultBegan>().Select(began => began.Step), Is.EqualTo(new[] { "f3" }));
    }

    [TestCase("nobody", ExpectedResult = "fault-begin fault-end")]
    [TestCase("the leader", ExpectedResult = "stuck")]
    [TestCase("a follower", ExpectedResult = "stuck")]
    public async Task<string> No_restart_cures_a_cluster_that_is_stuck_in_a_quiet_period(string stuck)
    {
        _overlap = true;
        var committed = 100L;
        _control.Position = node =>
        {
            var now = stuck == "the leader" ? 100 : (ulong)Interlocked.Increment(ref committed);
            return new LogPosition(now, stuck == "a follower" && node.Id == "n3" ? 40 : now) { Follows = true };
        };

        await RunAsync(null, new WaitStep { Id = "calm", When = new Trigger(), Quiet = true }, PlanSample.Kill("f1", "n2", After("calm")), PlanSample.End("f1"));

        return Order + string.Concat(Data<PlanStuck>().Select(_ => "stuck"));
    }

    [Test]
    public async Task Clients_wait_while_replicas_catch_up_so_that_no_snapshot_cures_a_stuck_follower()
    {
        _overlap = true;
        var committed = 100L;
        _control.Position = node =>
        {
            var isWriting = _clients.PassAsync("n1", CancellationToken.None).IsCompleted;
            var now = (ulong)Interlocked.Add(ref committed, isWriting ? 5 : 0);
            var isStuck = node.Id == "n3" && now < 400;
            return new LogPosition(now, isStuck ? 40 : now) { Follows = true };
        };

        await RunAsync(null, new WaitStep { Id = "calm", When = new Trigger(), Quiet = true });

        Assert.That(Data<PlanStuck>(), Is.Not.Empty);
        Assert.That(_clients.PassAsync("n1", CancellationToken.None).IsCompleted, "the clients are released");
    }

    [TestCase("nothing", ExpectedResult = 0)]
    [TestCase("an active fault", ExpectedResult = 1)]
    [TestCase("a missing member", ExpectedResult = 1)]
    [TestCase("a fault that was left out", ExpectedResult = 1)]
    [Category("Slow")]
    public async Task<long> A_skipped_quiet_period_is_listed_as_not_tested(string obstacle)
    {
        _overlap = true;
        var committed = 0L;
        _control.Position = _ => new LogPosition((ulong)Interlocked.Add(ref committed, 20), 0);
        if (obstacle == "a missing member")
            _control.Members.RemoveAll(member => member.Id == "n3");
        var target = obstacle == "a fault that was left out" ? FaultTarget.SameAs("none") : "n2";
        var quiet = new WaitStep { Id = "calm", When = After("f1-end"), Quiet = true };
        Step[] steps = obstacle == "an active fault"
            ? [quiet with { When = After("f1") }, PlanSample.End("f1") with { When = After("calm") }]
            : [PlanSample.End("f1"), quiet];

        await RunAsync(null, [PlanSample.Kill("f1", target), .. steps]);

        var run = new RunRecord { History = new History([]), Timeline = [.. _events.All] };
        var result = new CoverageChecker().Check(run, CancellationToken.None);
        var listed = result.NotTested.Count(untested => untested.Name == QuietPeriodSkipped.Subject);
        Assert.That(result.Looked.GetValueOrDefault(QuietPeriodSkipped.Name), Is.EqualTo(listed));
        return listed;
    }

    private async Task RunAsync(AvoidedFault? rule, params Step[] steps)
    {
        var (time, timeline) = (_events.Clock.Time, _events.Timeline);
        var calls = RolloutCalls.Create(_cluster, _control);
        var keeper = new NodeKeeper(_cluster, _control, timeline, time);
        if (_lost is not null)
            keeper.GiveUp(_lost);
        var scene = new FaultScene(
            _cluster,
            keeper,
            new SidecarArchive(_control, _events.Clock),
            _control,
            new RolloutCaller(_cluster, _control, calls),
            _clients,
            new FaultEvidence(timeline),
            time);
        var faults = new FaultDriver(scene, timeline);
        using var captures = new CaptureDriver(faults, _cluster, timeline, time);
        var plan = PlanSample.Of(steps) with
        {
            Settings = _settings with
            { Overlap = _overlap, EveryPhase = _overlap, Avoid = rule is null ? [] : [new Avoidance { Faults = [rule] }] },
        };
        var rollout = new RolloutDriver(_control, calls, timeline, new PhaseLog(timeline), time) { Lifecycle = new LifecycleCalls(_cluster, _control) };
        await new PlanExecutor(plan, faults, captures, rollout, new EventWatch(_cluster, time), time)
            .RunAsync(Interruption.None, CancellationToken.None);
    }
}
