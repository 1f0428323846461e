using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

internal class ExitWatchTests
{
    [Test]
    public async Task A_crashed_node_is_recorded_and_restarted_but_a_killed_one_is_not()
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        var events = new EventList();
        var time = new FastTime(20);
        var keeper = new NodeKeeper(cluster, new MemoryControl(cluster), events.Timeline, time);
        using var stop = new CancellationTokenSource();
        var watching = new ExitWatch(cluster, keeper, events.Timeline, time).WatchAsync(stop.Token);

        await cluster.MemoryNodes[0].KillAsync(CancellationToken.None);
        cluster.MemoryNodes[1].Die("halting apply");
        await Eventually.IsTrue(() => cluster.MemoryNodes[1].State == NodeState.Running, "the dead node runs again");
        await stop.CancelAsync();
        await watching;

        Assert.Multiple(() =>
        {
            Assert.That(events.Details(RunEventKind.NodeExit), Is.EqualTo(new[] { "exit 1: halting apply" }));
            Assert.That(cluster.MemoryNodes[0].State, Is.EqualTo(NodeState.Stopped));
        });
    }

    [Test]
    public async Task The_exit_of_a_node_with_a_corrupted_disk_is_expected_and_not_restarted()
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        var events = new EventList();
        var time = new FastTime(20);
        var keeper = new NodeKeeper(cluster, new MemoryControl(cluster), events.Timeline, time);
        using var stop = new CancellationTokenSource();
        var watching = new ExitWatch(cluster, keeper, events.Timeline, time).WatchAsync(stop.Token);

        keeper.Excuse(cluster.MemoryNodes[0]);
        cluster.MemoryNodes[0].Die("no space left on device");
        cluster.MemoryNodes[1].Die("halting apply");
        await Eventually.IsTrue(() => cluster.MemoryNodes[1].State == NodeState.Running, "the other dead node runs again");
        Assert.That(cluster.MemoryNodes[0].State, Is.EqualTo(NodeState.Stopped));
        await keeper.BringBackAsync(cluster.MemoryNodes[0], TimeSpan.FromSeconds(1), CancellationToken.None);
        await stop.CancelAsync();
        await watching;

        Assert.That(events.Names(RunEventKind.NodeExit), Is.EquivalentTo(new[] { ExitReason.Itself, ExitReason.Excused }));
    }

    [Test]
    public async Task A_fault_excuses_no_exit_that_precedes_it()
    {
        var (cluster, events) = (new MemoryCluster(), new EventList());
        await cluster.StartAsync(CancellationToken.None);
        var keeper = new NodeKeeper(cluster, new MemoryControl(cluster), events.Timeline, new FastTime(20));

        cluster.MemoryNodes[0].Die("halting apply");
        keeper.Excuse(cluster.MemoryNodes[0]);
        await keeper.BringBackAsync(cluster.MemoryNodes[0], TimeSpan.FromSeconds(1), CancellationToken.None);

        Assert.That(events.Names(RunEventKind.NodeExit), Is.EqualTo([ExitReason.Itself]));
    }

    [Test]
    public async Task A_dead_node_that_a_fault_has_taken_down_is_not_revived_until_it_dies_again()
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        var events = new EventList();
        var time = new FastTime(20);
        var keeper = new NodeKeeper(cluster, new MemoryControl(cluster), events.Timeline, time);
        using var stop = new CancellationTokenSource();
        var watching = new ExitWatch(cluster, keeper, events.Timeline, time).WatchAsync(stop.Token);
        var (node, other) = (cluster.MemoryNodes[0], cluster.MemoryNodes[1]);

        node.Die("halting apply");
        await keeper.TakeDownAsync(node, grace: null, CancellationToken.None);
        await Eventually.IsTrue(() => events.Details(RunEventKind.NodeExit).Contains("exit 1: halting apply"), "its death is noticed");
        other.Die("halting apply");
        await Eventually.IsTrue(() => other.State == NodeState.Running, "a node that died later runs again");
        Assert.That(node.State, Is.EqualTo(NodeState.Stopped));

        await keeper.BringBackAsync(node, TimeSpan.FromSeconds(1), CancellationToken.None);
        node.Die("halting apply");
        await Eventually.IsTrue(() => node.State == NodeState.Running, "it runs again after its next death");
        await stop.CancelAsync();
        await watching;
    }

    [Test]
    public async Task A_crash_between_two_polls_is_recorded_and_captured_before_the_restart([Values] bool isTakenDown)
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        var (events, time, node) = (new EventList(), new FakeTimeProvider(), cluster.MemoryNodes[0]);
        var keeper = new NodeKeeper(cluster, new MemoryControl(cluster), events.Timeline, time);
        using var stop = new CancellationTokenSource();
        var watching = new ExitWatch(cluster, keeper, events.Timeline, time).WatchAsync(stop.Token);

        node.Die("halting apply");
        if (isTakenDown)
            await keeper.TakeDownAsync(node, grace: null, CancellationToken.None);
        await keeper.BringBackAsync(node, TimeSpan.FromSeconds(1), CancellationToken.None);
        await stop.CancelAsync();
        await watching;

        Assert.That(
            events.All.Select(entry => entry.Name),
            Is.EqualTo([ExitReason.Itself, "after_exit-n1-1", StartReason.Restart]));
    }

    [Test]
    public async Task A_cluster_whose_majority_dies_again_and_again_is_lost()
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        var events = new EventList();
        var time = new FastTime(20);
        using var stop = new CancellationTokenSource();
        var isLost = false;
        var watching = new ExitWatch(cluster, new NodeKeeper(cluster, new MemoryControl(cluster), events.Timeline, time, () => isLost = true), events.Timeline, time).WatchAsync(stop.Token);

        await DieForGoodAsync(cluster.MemoryNodes[0]);
        Assert.That(isLost, Is.False, "two of three still serve");
        await DieForGoodAsync(cluster.MemoryNodes[1]);
        await Eventually.IsTrue(() => isLost, "the cluster is lost");
        await stop.CancelAsync();
        await watching;

        static async Task DieForGoodAsync(MemoryNode node)
        {
            const int Revivals = 5;
            for (var death = 0; death <= Revivals; death++)
            {
                await Eventually.IsTrue(() => node.State == NodeState.Running, "it was started again");
                node.Die("halting apply");
            }
        }
    }
}
