using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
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
        Assert.That(rebuilt.Applied, Is.EqualTo((await ReadSidecarAsync(_cluster.Nodes[0])).RaftAppliedIndex));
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

    [Test]
    public async Task Registrations_that_are_cut_short_name_their_key_for_the_audit()
    {
        var call = _workarounds.AddTo(RolloutCalls.Create(_cluster, _control)[RolloutAction.RotateStorage]);
        var state = await _control.GetSidecarStateAsync(_node, Limit, default);
        _control.EndlessTrouble = new OperationCanceledException();

        await Assert.ThatAsync(
            () => call.PrepareAsync(_cluster.Nodes[0], state, Limit, default),
            Throws.InstanceOf<OperationCanceledException>());

        Assert.That(Uses.SelectMany(used => used.Keys), Is.EqualTo([3u]));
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

    private static async Task<Sidecar> ReadSidecarAsync(INode node) =>
        SidecarContent.Parse(await node.ReadSidecarAsync(default))!;
}
