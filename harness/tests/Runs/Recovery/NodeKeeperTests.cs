using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class NodeKeeperTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(5);

    private readonly MemoryCluster _cluster = new();
    private readonly EventList _events = new();
    private readonly FastTime _time = new(20);
    private readonly MemoryControl _control;
    private readonly NodeKeeper _keeper;
    private readonly MemoryNode _node;

    public NodeKeeperTests()
    {
        _control = new MemoryControl(_cluster);
        _keeper = new NodeKeeper(_cluster, _control, _events.Timeline, _time);
        _node = _cluster.MemoryNodes[1];
    }

    [SetUp]
    public async Task Bootstrap()
    {
        await _cluster.StartAsync(CancellationToken.None);
        _cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
        await _node.KillAsync(CancellationToken.None);
    }

    [Test]
    public async Task A_node_that_was_only_stopped_is_started()
    {
        var runs = await BringBackAsync();

        Assert.Multiple(() =>
        {
            Assert.That(runs, Is.True);
            Assert.That(Starts(), Is.EqualTo(new[] { "restart: ready" }));
        });
    }

    [Test]
    public async Task A_node_without_its_sidecar_refuses_is_rebuilt_and_runs()
    {
        await WipeAsync();

        var runs = await BringBackAsync();

        Assert.Multiple(() =>
        {
            Assert.That(runs, Is.True);
            Assert.That(Starts(), Is.EqualTo(new[] { "wiped-sidecar: refused: exit 1: raft_applied_index is behind", "rebuilt-sidecar: ready" }));
            Assert.That(_keeper.Find(_node).RecordExit(_events.Timeline), Is.Null, "the refusal is no death");
        });
    }

    [Test]
    public async Task The_old_sidecar_is_restored_if_the_node_cannot_resync()
    {
        _cluster.Abilities = new NodeAbilities(ResyncsSidecar: false, PlantsDefects: false);
        await WipeAsync();

        var runs = await BringBackAsync();

        Assert.Multiple(() =>
        {
            Assert.That(runs, Is.True);
            Assert.That(_node.Calls, Has.None.EqualTo("resync"));
            Assert.That(Starts().Last(), Is.EqualTo("rebuilt-sidecar: ready"));
        });
    }

    [TestCase(1)]
    [TestCase(2)]
    public async Task The_old_sidecar_is_restored_if_the_other_nodes_lack_a_majority(int nodes)
    {
        var cluster = new MemoryCluster(nodes);
        await cluster.StartAsync(CancellationToken.None);
        cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
        var keeper = new NodeKeeper(cluster, new MemoryControl(cluster), _events.Timeline, _time);
        var node = cluster.MemoryNodes[^1];
        await node.KillAsync(CancellationToken.None);
        await keeper.TamperAsync(node, new Tampering(StartReason.WipedSidecar, (await node.ReadSidecarAsync(CancellationToken.None))!), null, CancellationToken.None);

        var runs = await keeper.BringBackAsync(node, Limit, CancellationToken.None);

        Assert.Multiple(() =>
        {
            Assert.That(runs, Is.True);
            Assert.That(node.Calls, Has.None.EqualTo("resync"));
            Assert.That(Starts(), Is.EqualTo(new[] { "wiped-sidecar: refused: exit 1: raft_applied_index is behind", "rebuilt-sidecar: ready" }));
        });
    }

    /// <summary>Seed 1 of wiped-sidecar on 2026-12-22: n3 was out of the group, n2 asked n1 for its sidecar, and n1 could not lead without n2.</summary>
    [Test]
    public async Task A_removed_node_does_not_count_toward_the_majority_for_a_resync()
    {
        await BringBackAsync();
        await _keeper.TakeOutAsync(_cluster.Nodes.First(other => other != _node), Limit, CancellationToken.None);
        await _node.KillAsync(CancellationToken.None);
        await WipeAsync();

        var runs = await BringBackAsync();

        Assert.That(runs, Is.True);
        Assert.That(_node.Calls, Has.None.EqualTo("resync"));
    }

    [Test]
    [Category("Slow")]
    public async Task Recovery_times_out_if_the_group_never_readmits_the_node()
    {
        await _keeper.TakeOutAsync(_node, Limit, CancellationToken.None);
        var start = _time.GetTimestamp();
        _control.EndlessTrouble = new GrpcException(GrpcStatus.FailedPrecondition, "peer is not registered as a writer");

        var isBack = await _keeper.BringBackAsync(_node, TimeSpan.FromHours(1), CancellationToken.None);

        Assert.That(isBack, Is.False);
        Assert.That(_keeper.IsOutside(_node), Is.True);
        Assert.That(_time.GetElapsedTime(start), Is.LessThan(TimeSpan.FromMinutes(5)));
    }

    [Test]
    public async Task A_start_despite_a_wiped_sidecar_is_recorded()
    {
        _node.IgnoresSidecar = true;
        await WipeAsync();

        await BringBackAsync();

        Assert.That(Starts(), Is.EqualTo(new[] { "wiped-sidecar: ready" }));
    }

    [Test]
    public async Task Without_a_leader_the_rebuild_is_given_up_and_can_be_tried_again()
    {
        await WipeAsync();
        await _cluster.MemoryNodes[0].KillAsync(CancellationToken.None);
        await _cluster.MemoryNodes[2].KillAsync(CancellationToken.None);
        var first = await BringBackAsync();
        await _cluster.MemoryNodes[0].StartAsync(Limit, CancellationToken.None);
        var second = await BringBackAsync();

        Assert.That((first, second), Is.EqualTo((false, true)));
    }

    [Test]
    public async Task A_node_that_runs_is_left_alone()
    {
        await BringBackAsync();
        await BringBackAsync();

        Assert.That(Starts().Count(), Is.EqualTo(1));
    }

    [Test]
    public async Task A_node_that_keeps_refusing_to_start_is_replaced_and_its_errors_are_recorded()
    {
        _node.FirstStartFails = "requested index is unavailable due to compaction";

        var runs = await BringBackAsync();

        Assert.Multiple(() =>
        {
            Assert.That(runs, Is.True);
            Assert.That(Starts(), Is.EqualTo(new[]
            {
                "restart: refused: exit 1: requested index is unavailable due to compaction",
                "restart: refused: exit 1: requested index is unavailable due to compaction",
                "newcomer: ready",
            }));
        });
    }

    [Test]
    public async Task No_node_is_restarted_once_a_majority_refuses_to_start()
    {
        var losses = 0;
        var keeper = new NodeKeeper(_cluster, new MemoryControl(_cluster), _events.Timeline, _time, () => losses++);
        foreach (var node in _cluster.MemoryNodes)
        {
            await node.KillAsync(CancellationToken.None);
            node.FirstStartFails = "halting apply";
        }

        var told = new List<int>();
        foreach (var node in _cluster.MemoryNodes)
        {
            await keeper.BringBackAsync(node, Limit, CancellationToken.None);
            told.Add(losses);
        }

        var starts = Starts().Count();
        foreach (var node in _cluster.MemoryNodes)
            Assert.That(await keeper.BringBackAsync(node, Limit, CancellationToken.None), Is.False);
        Assert.Multiple(() =>
        {
            Assert.That(told[0], Is.Zero, "two of three may still serve");
            Assert.That(told[1], Is.Positive, "two of three are lost");
            Assert.That(Starts().Count(), Is.EqualTo(starts));
        });
    }

    private async Task WipeAsync() =>
        await _keeper.TamperAsync(_node, new Tampering(StartReason.WipedSidecar, (await _node.ReadSidecarAsync(CancellationToken.None))!), null, CancellationToken.None);

    private Task<bool> BringBackAsync() => _keeper.BringBackAsync(_node, Limit, CancellationToken.None);

    private IEnumerable<string> Starts() =>
        _events.All.Where(happened => happened.Kind == RunEventKind.NodeStart).Select(happened => $"{happened.Name}: {happened.Detail}");
}
