using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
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

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class PlanExecutorTests : IDisposable
{
    private readonly FastTime _time = new(20);
    private readonly MemoryCluster _cluster = new();
    private readonly FaultRecord _record = new();
    private readonly EventList _events;
    private readonly FaultDriver _faults;
    private readonly CaptureDriver _captures;
    private readonly RolloutDriver _rollout;
    private readonly EventWatch _watch;

    public PlanExecutorTests()
    {
        _events = new EventList(_time);
        var control = new MemoryControl(_cluster);
        var calls = RolloutCalls.Create(_cluster, control);
        var keeper = new NodeKeeper(_cluster, control, _events.Timeline, _time);
        var scene = new FaultScene(
            _cluster,
            keeper,
            new SidecarArchive(control, _events.Clock),
            control,
            new RolloutCaller(_cluster, control, calls),
            new ClientGate(),
            new FaultEvidence(_events.Timeline),
            _time);
        _watch = new EventWatch(_cluster, _time);
        _faults = new FaultDriver(scene, _events.Timeline);
        _captures = new CaptureDriver(_faults, _cluster, _events.Timeline, _time);
        _rollout = new RolloutDriver(control, calls, _events.Timeline, new PhaseLog(_events.Timeline), _time);
    }

    public void Dispose() => _captures.Dispose();

    [SetUp]
    public Task StartCluster() => _cluster.StartAsync(CancellationToken.None);

    [Test]
    public async Task Steps_happen_in_the_order_of_their_triggers()
    {
        await RunAsync(PlanSample.Of(
            Begin("late", "kill", "n1", At(1)),
            PlanSample.End("late", 0.5),
            Begin("early", "pause", "n2", At(0.2)),
            PlanSample.End("early", 0.2)));

        Assert.That(_record.Log, Is.EqualTo(new[] { "begin pause n2", "end pause n2", "begin kill n1", "end kill n1" }));
    }

    [Test]
    public async Task A_fault_begins_during_a_rollout_step_that_waits_for_a_leader()
    {
        foreach (var node in _cluster.Nodes)
            await node.KillAsync(CancellationToken.None);
        var running = RunAsync(PlanSample.Of(
            PlanSample.Rollout(RolloutAction.Bootstrap),
            Begin("f1", "reset", "n1", new Trigger { During = RolloutAction.Bootstrap, Delay = TimeSpan.FromMilliseconds(5) }),
            PlanSample.End("f1")));
        await _cluster.StartAsync(CancellationToken.None);
        await running;

        Assert.That(_record.Log, Is.EqualTo(new[] { "begin reset n1", "end reset n1" }));
    }

    [Test]
    public async Task At_the_time_limit_faults_are_healed_and_the_rest_of_the_rollout_runs()
    {
        using var timeUp = new CancellationTokenSource();
        var running = RunAsync(
            PlanSample.Of(
                Begin("f1", "pause", "n1"),
                PlanSample.End("f1", 1000),
                Begin("f2", "kill", "n2", At(1000)),
                PlanSample.End("f2"),
                PlanSample.Rollout(RolloutAction.ConfirmCapability, At(1000)),
                PlanSample.Rollout(RolloutAction.Bootstrap, At(2000))),
            timeUp.Token);
        await Eventually.IsTrue(() => !_record.Log.IsEmpty, "the first fault has begun");
        await timeUp.CancelAsync();
        await running;

        Assert.Multiple(() =>
        {
            Assert.That(_record.Log, Is.EqualTo(new[] { "begin pause n1", "end pause n1" }));
            Assert.That(_events.Names(RunEventKind.RolloutEnd), Is.EqualTo(new[] { RolloutAction.ConfirmCapability, RolloutAction.Bootstrap }));
        });
    }

    [Test]
    public async Task When_the_user_stops_the_run_faults_end_and_nothing_else_begins()
    {
        using var stop = new CancellationTokenSource();
        var running = RunAsync(
            PlanSample.Of(
                Begin("f1", "pause", "n1"),
                PlanSample.End("f1", 1000),
                PlanSample.Rollout(RolloutAction.Bootstrap, At(1000))),
            stop.Token,
            stop.Token);
        await Eventually.IsTrue(() => !_record.Log.IsEmpty, "the first fault has begun");
        await stop.CancelAsync();
        await running;

        Assert.Multiple(() =>
        {
            Assert.That(_record.Log, Is.EqualTo(new[] { "begin pause n1", "end pause n1" }));
            Assert.That(_events.Names(RunEventKind.RolloutBegin), Is.Empty);
        });
    }

    [Test]
    public async Task Targets_are_resolved_when_the_fault_begins()
    {
        await _cluster.Nodes[0].KillAsync(CancellationToken.None);

        await RunAsync(PlanSample.Of(
            Begin("f1", "pause", FaultTarget.Leader),
            Begin("f2", "partition-leader", FaultTarget.SameAs("f1"), new Trigger { After = ["f1"] }),
            Begin("f3", "kill", FaultTarget.Follower(2), new Trigger { After = ["f2"] }),
            PlanSample.End("f1", 1),
            PlanSample.End("f2", 1),
            PlanSample.End("f3", 1)));

        Assert.That(_record.Log.Take(3), Is.EqualTo(new[] { "begin pause n2", "begin partition-leader n2", "begin kill n1" }));
    }

    [Test]
    public async Task A_fault_whose_injection_throws_is_still_healed()
    {
        _record.Breaks = true;

        Assert.That(() => RunAsync(PlanSample.Of(Begin("f1", "kill", "n1"), PlanSample.End("f1"))), Throws.InvalidOperationException);

        Assert.That(_record.Log, Is.EqualTo(new[] { "begin kill n1", "end kill n1" }));
        await Task.CompletedTask;
    }

    [Test]
    public async Task A_disk_is_captured_while_the_fault_keeps_its_node_down()
    {
        _record.Kills = true;

        await RunAsync(PlanSample.Of(Begin("f1", "kill", "n2"), PlanSample.Capture("f1", "f1-kill"), PlanSample.End("f1", 1)));

        var events = FaultsAndCaptures.Select(happened =>
            $"{happened.Kind} {happened.Name} {string.Join(',', happened.Nodes)} {happened.Detail}");
        Assert.That(events, Is.EqualTo(new[] { "fault-begin kill n2 f1", "capture f1-kill n2 1 files, 0.0 MB", "fault-end kill n2 f1" }));
    }

    [Test]
    public async Task The_capture_of_a_running_node_is_skipped_and_noted()
    {
        await RunAsync(PlanSample.Of(Begin("f1", "kill", "n2"), PlanSample.Capture("f1", "f1-kill"), PlanSample.End("f1", 1)));

        Assert.Multiple(() =>
        {
            Assert.That(_cluster.MemoryNodes[1].Calls, Does.Not.Contain("capture"));
            Assert.That(_events.Names(RunEventKind.Note), Is.EqualTo(new[] { RunNote.CaptureSkipped }));
            Assert.That(
                _events.Details(RunEventKind.Note), Is.EqualTo(new[] { "f1-kill: the node was still running" }));
        });
    }

    [Test]
    public async Task A_capture_after_the_fault_has_ended_is_not_made()
    {
        _record.Kills = true;

        await RunAsync(PlanSample.Of(Begin("f1", "kill", "n2"), PlanSample.Capture("f1", "late", seconds: 5), PlanSample.End("f1", 0.1)));

        Assert.That(_events.Details(RunEventKind.Note), Is.EqualTo(new[] { "late: f1 affects no node" }));
    }

    [Test]
    public async Task The_capture_of_a_fault_without_a_target_is_skipped()
    {
        foreach (var node in _cluster.Nodes)
            await node.KillAsync(CancellationToken.None);

        await RunAsync(PlanSample.Of(Begin("f1", "pause", FaultTarget.Leader), PlanSample.Capture("f1", "f1-pause"), PlanSample.End("f1")));

        Assert.That(_events.Details(RunEventKind.Note), Does.Contain("f1-pause: f1 affects no node"));
    }

    [Test]
    public async Task A_capture_completes_before_a_zero_length_fault_is_healed()
    {
        _record.Kills = true;
        var faults = Enumerable.Range(1, 100).SelectMany(i => new Step[]
        {
            Begin($"f{i}", "kill", "n2", i == 1 ? null : new Trigger { After = [$"f{i - 1}-end"] }), PlanSample.End($"f{i}"), PlanSample.Capture($"f{i}", $"f{i}-kill"),
        });

        await RunAsync(PlanSample.Of([.. faults]));

        Assert.Multiple(() =>
        {
            Assert.That(_events.Details(RunEventKind.Note), Is.Empty);
            Assert.That(_events.Names(RunEventKind.Capture).Count(), Is.EqualTo(100));
        });
    }

    /// <summary>The clock is 20 times as fast: a capture that goes on for ever is given up after a fraction of a second.</summary>
    [Test]
    public async Task A_slow_capture_is_cancelled_before_the_fault_is_healed()
    {
        _record.Kills = true;
        var over = false;
        _cluster.MemoryNodes[1].Capturing = async givenUp =>
        {
            await Task.Delay(Timeout.Infinite, givenUp).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            over = true;
            givenUp.ThrowIfCancellationRequested();
        };
        _record.Ending = () => Assert.That(over, Is.True);

        await RunAsync(PlanSample.Of(Begin("f1", "kill", "n2"), PlanSample.Capture("f1", "f1-kill"), PlanSample.End("f1", 0.1)));

        Assert.Multiple(() =>
        {
            Assert.That(_events.Names(RunEventKind.Capture), Is.Empty);
            Assert.That(_events.Names(RunEventKind.Note), Is.EqualTo(new[] { RunNote.CaptureGivenUp }));
            Assert.That(_record.Log, Is.EqualTo(new[] { "begin kill n2", "end kill n2" }));
        });
    }

    [Test]
    public async Task A_capture_that_ends_soon_is_waited_for()
    {
        _record.Kills = true;
        var ending = new TaskCompletionSource();
        _cluster.MemoryNodes[1].Capturing = _ => ending.Task;
        using var timeUp = new CancellationTokenSource();
        var running = RunAsync(PlanSample.Of(Begin("f1", "kill", "n2"), PlanSample.Capture("f1", "f1-kill"), PlanSample.End("f1", 1000)), timeUp.Token);
        await Eventually.IsTrue(() => _cluster.MemoryNodes[1].Calls.Contains("capture"), "the capture has begun");
        await timeUp.CancelAsync();
        ending.SetResult();
        await running;

        Assert.That(
            FaultsAndCaptures.Select(happened => happened.Kind),
            Is.EqualTo(new[] { RunEventKind.FaultBegin, RunEventKind.Capture, RunEventKind.FaultEnd }));
    }

    [Test]
    public async Task A_capture_that_cannot_be_made_does_not_fail_the_run()
    {
        _record.Kills = true;
        _cluster.MemoryNodes[1].Capturing = _ => throw new IOException("no space left on device");

        await RunAsync(PlanSample.Of(Begin("f1", "kill", "n2"), PlanSample.Capture("f1", "f1-kill"), PlanSample.End("f1", 0.1)));

        Assert.That(_events.Details(RunEventKind.Note), Is.EqualTo(new[] { "f1-kill: no space left on device" }));
    }

    private IEnumerable<RunEvent> FaultsAndCaptures =>
        _events.All.Where(happened => happened.Kind is not (PlanBegan.Kind or FaultWitnessed.Kind));

    private static Trigger At(double seconds) => new() { At = TimeSpan.FromSeconds(seconds) };

    private Task RunAsync(Plan plan, CancellationToken timeUp = default, CancellationToken stop = default) =>
        new PlanExecutor(plan, _faults, _captures, _rollout, _watch, _time).RunAsync(Interruption.None with { Stop = stop }, timeUp);

    private FaultBeginStep Begin(string id, string name, string target, Trigger? when = null) => PlanSample.Begin(id, new RecordedFault(_record, name), target, when);

    private sealed class FaultRecord
    {
        public ConcurrentQueue<string> Log { get; } = new();

        public bool Breaks { get; set; }

        /// <summary>Whether its faults really stop their nodes.</summary>
        public bool Kills { get; set; }

        /// <summary>Called when a fault ends.</summary>
        public Action Ending { get; set; } = () => { };
    }

    private sealed record RecordedFault(FaultRecord Record, string Called) : Fault
    {
        internal override FaultDescription Description =>
            new() { Name = Called, Group = "nodes", Summary = "Is recorded." };

        public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
        {
            Record.Log.Enqueue($"begin {Name} {string.Join(',', Nodes)}");
            if (Record.Breaks)
                throw new InvalidOperationException("broken");
            foreach (var node in Record.Kills ? Nodes : [])
                await scene.Node(node).KillAsync(cancellationToken);
            return null;
        }

        public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
        {
            Record.Log.Enqueue($"end {Name} {string.Join(',', Nodes)}");
            Record.Ending();
            return Task.FromResult<string?>(null);
        }
    }
}
