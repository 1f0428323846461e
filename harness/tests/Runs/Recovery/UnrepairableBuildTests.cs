using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

/// <summary>The keeper with a build that has no command to rebuild a sidecar, as the real node.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class UnrepairableBuildTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private readonly MemoryCluster _cluster = new() { Abilities = new NodeAbilities(ResyncsSidecar: false, PlantsDefects: false) };
    private readonly EventList _events = new();
    private readonly MemoryControl _control;
    private readonly NodeKeeper _keeper;
    private readonly MemoryNode _node;
    private int _ends;

    public UnrepairableBuildTests()
    {
        _control = new MemoryControl(_cluster);
        _keeper = new NodeKeeper(_cluster, _control, _events.Timeline, new FastTime(50), () => _ends++);
        _node = _cluster.MemoryNodes[1];
    }

    private IEnumerable<(string, StartResult)> Starts =>
        _events.All
            .Where(happened => happened.Data is NodeStarted)
            .Select(happened => (happened.Name, ((NodeStarted)happened.Data!).Result));

    [SetUp]
    public Task Start() => _cluster.StartAsync(default);

    [Test]
    public async Task A_replacement_is_added_as_a_learner_under_its_membership_address_and_then_promoted()
    {
        _node.MembershipAddress = "shared:1";

        Assert.That(await _keeper.ReplaceAsync(_node, asLearner: false, Limit, default), Is.True);

        Assert.That(_control.Calls, Is.EqualTo(["remove n2", "add learner n2", "promote n2"]));
        Assert.That(_control.Members.Single(member => member.Id == "n2").Address, Is.EqualTo("shared:1"));
        Assert.That(_keeper.IsBack(_node), Is.True);
    }

    [Test]
    public async Task A_replacement_that_gets_its_vote_at_once_is_done_only_when_it_has_caught_up()
    {
        Bootstrap();
        _cluster.Abilities = _cluster.Abilities with { ResyncsSidecar = true };
        var polls = 0;
        _control.Position = node => node == _node && _keeper.IsBack(node) && ++polls < 5
            ? new LogPosition(0, 0)
            : new LogPosition(90, 90) { Snapshot = 80 };

        Assert.That(await _keeper.ReplaceAsync(_node, asLearner: false, Limit, default), Is.True);

        Assert.That(_control.Calls, Is.EqualTo(["remove n2", "add voter n2"]));
        Assert.That(polls, Is.EqualTo(5));
    }

    [Test]
    public async Task A_learner_that_never_gets_keys_is_recorded_once_and_not_promoted()
    {
        Bootstrap();
        _node.JoinsWithoutKeys = true;

        Assert.That(await _keeper.ReplaceAsync(_node, asLearner: false, Limit, default), Is.False);
        Assert.That(await _keeper.BringBackAsync(_node, Limit, default), Is.False);

        Assert.That(_control.Calls, Is.EqualTo(["remove n2", "add learner n2"]));
        Assert.That(_events.All.Select(happened => happened.Data).OfType<JoinedWithoutKeys>().Single().RaftId, Is.EqualTo("n2"));
    }

    [Test]
    public async Task A_second_member_is_not_removed_while_the_first_is_not_back()
    {
        Bootstrap();
        _node.JoinsWithoutKeys = true;
        await _keeper.ReplaceAsync(_node, asLearner: false, Limit, default);

        Assert.That(await _keeper.ReplaceAsync(_cluster.Nodes[2], asLearner: false, Limit, default), Is.False);

        Assert.That(_control.Calls, Has.None.EqualTo("remove n3"));
        Assert.That(_cluster.Nodes[2].State, Is.EqualTo(NodeState.Running));
        Assert.That(await _keeper.RecoverMissingAsync(Limit, default), Is.EqualTo(["n2"]));
    }

    [Test]
    public async Task A_start_without_the_sidecar_runs_once_in_isolation_and_is_rolled_back()
    {
        Bootstrap();
        _node.IgnoresSidecar = true;
        var isolated = new List<string?>();
        _node.Tried = () => isolated.Add(_cluster.MemoryNetwork.Isolated);
        await _keeper.TakeDownAsync(_node, grace: null, default);
        await _keeper.TamperAsync(_node, new Tampering(StartReason.WipedSidecar, (await _node.ReadSidecarAsync(default))!), null, default);

        Assert.That(await _keeper.BringBackAsync(_node, Limit, default), Is.True);

        Assert.That(Starts, Is.EqualTo([(StartReason.WipedSidecar, StartResult.Ready), (StartReason.RebuiltSidecar, StartResult.Ready)]));
        Assert.That(isolated, Is.EqualTo(["n2"]));
        Assert.That(_cluster.MemoryNetwork.Isolated, Is.Null);
        Assert.That(_node.Calls.TakeLast(2), Is.EqualTo(["restore", "start"]));
        Assert.That(_events.Names(RunEventKind.Note), Has.None.EqualTo(RunNote.SidecarPutBack));
    }

    [Test]
    public async Task A_node_that_refuses_its_own_sidecar_gets_a_rebuilt_one_and_keeps_its_data()
    {
        Bootstrap();
        await _node.KillAsync(default);
        _node.RefusesItsSidecar = "requested index is unavailable due to compaction";

        Assert.That(await _keeper.BringBackAsync(_node, Limit, default), Is.True);

        Assert.That(Starts.Last(), Is.EqualTo((StartReason.RebuiltSidecar, StartResult.Ready)));
        Assert.That(_control.Calls, Is.Empty);
    }

    [TestCase(true, false)]
    [TestCase(false, true)]
    public async Task A_node_that_refuses_for_good_is_replaced_only_while_there_are_no_keys(bool hasKeys, bool isReplaced)
    {
        if (hasKeys)
            Bootstrap();
        await _node.KillAsync(default);
        _node.FirstStartFails = "writer-registry has no row";

        Assert.That(await _keeper.BringBackAsync(_node, Limit, default), Is.EqualTo(isReplaced));

        Assert.That(_node.Calls.Contains("wipe"), Is.EqualTo(isReplaced));
    }

    [Test]
    public async Task Rejected_flags_end_the_run_and_are_no_refusal()
    {
        await _node.KillAsync(default);
        _node.FirstStartFails = "2026/01/02 03:04:05 flag --raftJoinMembers requires --raftJoinAsLearner";

        Assert.That(await _keeper.BringBackAsync(_node, Limit, default), Is.False);

        Assert.That(Starts, Is.Empty);
        Assert.That((_keeper.Rejection?.Node, _ends), Is.EqualTo(("n2", 1)));
    }

    private void Bootstrap() => _cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
}
