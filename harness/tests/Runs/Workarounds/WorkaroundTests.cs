using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Workarounds;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workarounds;

/// <summary>The leader is n1, the bootstrap is entry 10, and the build cannot rebuild a sidecar.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class WorkaroundTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);
    private static readonly Avoidance Issue = new() { Issue = "X-1", Workarounds = Workaround.All };

    private readonly MemoryCluster _cluster = new() { Abilities = new NodeAbilities(false, false) };
    private readonly EventList _events = new();
    private readonly FakeTimeProvider _clock = new();
    private readonly MemoryControl _control;
    private readonly ClientGate _clients = new();
    private readonly HashSet<string> _hurt = [];
    private readonly RunWorkarounds _workarounds;
    private readonly NodeReadiness _readiness;
    private readonly NodeKeeper _keeper;
    private readonly MemoryNode _node;

    public WorkaroundTests()
    {
        _control = new MemoryControl(_cluster);
        _workarounds = Create([Issue]);
        _keeper = new NodeKeeper(_cluster, _control, _events.Timeline, new FastTime(50), lost: null, _workarounds);
        var scene = new FaultScene(
            _cluster, _keeper, new SidecarArchive(_control, _events.Clock), _control,
            new RolloutCaller(_cluster, _control, RolloutCalls.Create(_cluster, _control)), _clients,
            new FaultEvidence(_events.Timeline), new FastTime(50));
        _readiness = new NodeReadiness(scene, _hurt.Contains);
        _node = _cluster.MemoryNodes[1];
    }

    private IEnumerable<WorkaroundUsed> Uses => WorkaroundUsed.In(_events.All);

    [SetUp]
    public async Task Bootstrap()
    {
        await _cluster.StartAsync(default);
        _cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
    }

    [TestCase(15UL, 15UL)]
    [TestCase(25UL, 10UL)]
    public async Task The_index_is_raised_to_the_snapshot_unless_that_skips_a_key_change(ulong snapshot, ulong index)
    {
        _node.Files = [new DiskFile($"data/n2/snap/{1:x16}-{snapshot:x16}.snap", 0, () => Stream.Null)];
        var before = (await _node.ReadSidecarAsync(default))!;
        await _node.KillAsync(default);
        _cluster.Apply(sidecar => sidecar with { Storage = 3 });

        await _keeper.TakeDownAsync(_node, grace: null, default);

        Assert.That((await ReadSidecarAsync()).RaftAppliedIndex, Is.EqualTo(index));
        Assert.That(_events.All[0].Data, Is.EqualTo(new SidecarKept(Encoding.UTF8.GetString(before), snapshot)));
        Assert.That(Uses.Single().Failure is null, Is.EqualTo(index == snapshot));
    }

    [TestCase(true)]
    [TestCase(false)]
    public async Task Clients_pause_until_a_lagging_node_is_ready_for_a_key_change(bool catchesUpWhenIdle)
    {
        _control.Position =
            node => new LogPosition(20, node != _node || (catchesUpWhenIdle && ArePaused()) ? 20UL : 10);

        var isReady = await _workarounds.BeforeStepAsync(RolloutAction.RotateStorage, _readiness, default);

        Assert.That((isReady, Uses.Single().Failure is null), Is.EqualTo((catchesUpWhenIdle, catchesUpWhenIdle)));
        Assert.That(string.Concat(_events.All[^1].Nodes), Is.EqualTo(catchesUpWhenIdle ? "" : "n2"));
        Assert.That(ArePaused(), Is.False);

        bool ArePaused() => !_clients.PassAsync("n1", default).IsCompleted;
    }

    [TestCase(0UL, 1)]
    [TestCase(20UL, 13)]
    public async Task A_rebuilt_sidecar_has_a_margin_under_the_keys_in_use(ulong cutover, int raftEpoch)
    {
        _cluster.Apply(sidecar => sidecar with { RaftCutover = cutover });
        _control.RegisteredEpoch = 5;
        await _keeper.TakeDownAsync(_node, grace: null, default);
        var wiped = new Tampering(StartReason.WipedSidecar, (await _node.ReadSidecarAsync(default))!);
        await _keeper.TamperAsync(_node, wiped, content: null, default);
        _node.IgnoresSidecar = true;

        await _keeper.BringBackAsync(_node, Limit, default);

        var rebuilt = NotedSidecar.In(_events.All, RunNote.SidecarRebuilt).Single();
        var kept = _events.All.Select(recorded => recorded.Data).OfType<EpochsKept>().Single();
        Assert.That(rebuilt.Epochs.Values, Is.EqualTo([13, raftEpoch]));
        Assert.That(kept.Sidecar[1], Is.EqualTo(1));
        Assert.That(kept.Registered[1], Is.EqualTo(5));
    }

    [Test]
    public async Task A_disk_is_captured_before_it_is_wiped_unless_a_fault_has_damaged_it([Values] bool isDamaged)
    {
        if (isDamaged)
            await _keeper.StartExcusedAsync(_node, StartReason.SpoiltDisk, default);

        await _keeper.TakeOutAsync(_node, Limit, default);

        Assert.That(_node.Calls[_node.Calls.IndexOf("wipe") - 1], Is.EqualTo(isDamaged ? "kill" : "capture"));
        Assert.That(_events.Names(RunEventKind.Capture).Count(), Is.EqualTo(isDamaged ? 0 : 1));
    }

    [Test]
    public async Task Every_member_is_registered_once_however_often_the_rotation_is_tried()
    {
        var rotation = RolloutCalls.Create(_cluster, _control)[RolloutAction.RotateStorage];
        var call = _workarounds.AddTo(rotation);
        var state = await _control.GetSidecarStateAsync(_node, Limit, default);

        await call.PrepareAsync(_cluster.Nodes[0], state, Limit, default);
        await call.PrepareAsync(_cluster.Nodes[0], state, Limit, default);

        Assert.That(_control.Calls, Is.EqualTo(["register n1 3", "register n2 3", "register n3 3"]));
    }

    [TestCase(100UL, 200UL, true, ExpectedResult = true)]
    [TestCase(100UL, 200UL, false, ExpectedResult = false)]
    [TestCase(100UL, 100UL, true, ExpectedResult = false)]
    [TestCase(130UL, 200UL, true, ExpectedResult = false)]
    public bool Only_a_follower_that_waits_for_a_second_snapshot_counts_as_stalled(ulong logged, ulong compacted, bool follows)
    {
        var watch = _workarounds.All.OfType<TransferWhenStalled>().Single();
        var position = new LogPosition(logged, logged) { Follows = follows, Logged = logged, Snapshot = 100 };
        var leader = new LogPosition(250, 250) { Snapshot = compacted };
        Assert.That(watch.IsStalled(1, _node, position, leader), Is.False);

        _clock.Advance(TimeSpan.FromSeconds(4));

        return watch.IsStalled(1, _node, position, leader);
    }

    [Test]
    public async Task A_snapshot_is_forced_only_after_every_node_has_caught_up()
    {
        var (lag, applied) = (PlanSample.Begin("f1", new FakeDelay { Lags = true }, "n3"), 17UL);
        _control.Position = node => new LogPosition(20, node == _node ? ++applied : 20);

        await _workarounds.BeforeFaultAsync(lag, _readiness, default);

        Assert.That(applied, Is.EqualTo(20));
    }

    [Test]
    public async Task A_follower_gets_only_canary_writes_and_only_between_faults()
    {
        var window = _workarounds.Forwarding;
        var policy = new RequestPolicy([Issue], _control, _events.Timeline, _clock) { Forwarding = window };
        var set = new RequestKind(["SET"]) { Writes = true, CarriesCanary = true };
        await policy.Leader.RefreshAsync();

        Assert.That(policy.Admits(set, _node), Is.True);
        Assert.That(policy.Admits(set with { CarriesCanary = false }, _node), Is.False);
        await _workarounds.BeforeFaultAsync(PlanSample.Begin("f1", new FakeDelay(), "n1"), _readiness, default);
        Assert.That(policy.Admits(set, _node), Is.False);
        _workarounds.AfterFault("f1");
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.That(policy.Admits(set, _node), Is.True);
    }

    [Test]
    public void An_issue_that_avoids_all_forwarding_leaves_no_window() =>
        Assert.That(Create([Issue, new() { Forwarding = true }]).Forwarding, Is.Null);

    [Test]
    public async Task A_snapshot_during_a_refused_start_is_a_failure_of_the_raise([Values] bool takesSnapshot)
    {
        await _keeper.TakeDownAsync(_node, grace: null, default);
        if (takesSnapshot)
            _node.Files = [new DiskFile($"data/n2/snap/{1:x16}-{15:x16}.snap", 0, () => Stream.Null)];

        await _workarounds.AfterRefusalAsync(_node, default);

        Assert.That(Uses.Any(used => used.Failure is not null), Is.EqualTo(takesSnapshot));
    }

    [Test]
    public async Task A_write_before_the_leader_is_cut_off_holds_until_a_node_starts([Values] bool starts)
    {
        var cut = PlanSample.Begin("f1", new FakeDelay(), "n1");
        var kill = PlanSample.Kill("f2", "n1", new Trigger { After = ["f1"] });
        var workarounds = Create([Issue], cut, kill, PlanSample.End("f1"), PlanSample.End("f2"));

        await workarounds.BeforeFaultAsync(cut, _readiness, default);
        _hurt.Add("n1");
        if (starts)
            _events.Timeline.Record(RunEventKind.NodeStart, StartReason.Restart, ["n2"]);
        await workarounds.BeforeFaultAsync(kill, _readiness, default);

        Assert.That((Uses.Single().Step, Uses.Single().Failure is not null), Is.EqualTo(("f2", starts)));
    }

    [Test]
    public async Task A_build_that_refuses_early_registrations_rotates_without_a_failed_workaround()
    {
        var call = _workarounds.AddTo(RolloutCalls.Create(_cluster, _control)[RolloutAction.RotateStorage]);
        var state = await _control.GetSidecarStateAsync(_node, Limit, default);
        _control.Position = _ => new LogPosition(10, 10) { Leads = true };
        _control.EndlessTrouble = new GrpcException(GrpcStatus.FailedPrecondition, "no such key");

        await call.PrepareAsync(_cluster.Nodes[0], state, Limit, default);

        Assert.That(Uses.Single().Refusal, Does.Contain("no such key"));
        Assert.That(WorkaroundCount.In(_events.All), Is.Empty);
    }

    [Test]
    public async Task After_a_refused_registration_no_node_restarts_until_all_have_registered(
        [Values] bool isRefused, [Values] bool haveRegistered)
    {
        var (kill, done) = (PlanSample.Kill("f1", "n2"), new TaskCompletionSource());
        var plan = PlanSample.Of(kill, PlanSample.End("f1"));
        var gate =
            new AvoidanceGate(plan, _workarounds.All, rule => Task.FromResult(haveRegistered || !rule.Registered));
        var call = _workarounds.AddTo(RolloutCalls.Create(_cluster, _control)[RolloutAction.RotateStorage]);
        var state = await _control.GetSidecarStateAsync(_node, Limit, default);
        _control.Position = _ => new LogPosition(10, 10) { Leads = true };
        _control.EndlessTrouble = isRefused ? new GrpcException(GrpcStatus.FailedPrecondition, "no such key") : null;

        await gate.EnterStepAsync(PlanSample.Rollout(call.Action), done.Task);
        await call.PrepareAsync(_cluster.Nodes[0], state, Limit, default);
        done.SetResult();
        var admission = await gate.EnterAsync(kill, () => { }, default);

        Assert.That(admission.AvoidedBecause, isRefused && !haveRegistered ? Does.Contain("X-1") : Is.Null);
        Assert.That(Uses.Single().Fallback is not null, Is.EqualTo(isRefused));
    }

    private RunWorkarounds Create(Avoidance[] avoid, params Step[] steps) => RunWorkarounds.Create(
        PlanSample.Of(steps) with { Settings = PlanSample.Settings with { Avoid = [.. avoid] } },
        _cluster, _control, _events.Timeline, _clock);

    private async Task<Sidecar> ReadSidecarAsync() => SidecarContent.Parse(await _node.ReadSidecarAsync(default))!;
}
