using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

internal class HaltWatchTests
{
    [TestCase(GrpcStatus.Unavailable, "encryption FSM apply requested halt", true)]
    [TestCase(GrpcStatus.Unavailable, "ERROR etcd raft engine shutting down due to error", true)]
    [TestCase(GrpcStatus.Unavailable, "INFO compaction finished", false)]
    [TestCase(GrpcStatus.DeadlineExceeded, "encryption FSM apply requested halt", false)]
    public async Task A_node_with_closed_ports_is_killed_and_restarted_but_a_busy_one_is_not(
        GrpcStatus answer, string line, bool isHalted)
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        var events = new EventList();
        var time = new FastTime(200);
        var asked = 0;
        var halted = cluster.MemoryNodes[1];
        halted.Log.Add(line);
        var control = new MemoryControl(cluster) { Position = Answer };
        var keeper = new NodeKeeper(cluster, control, events.Timeline, time);
        using var stop = new CancellationTokenSource();
        var watching = new HaltWatch(cluster, control, keeper, events.Timeline, time).WatchAsync(stop.Token);

        await Eventually.IsTrue(
            () => asked > 20 || (halted.Calls.Contains("kill") && halted.State == NodeState.Running),
            "it is found out, or asked for long");
        await stop.CancelAsync();
        await watching;

        Assert.That(events.Details(RunEventKind.NodeExit), isHalted ? Is.EqualTo(new[] { $"halted, alive with closed ports: {line}" }) : Is.Empty);
        Assert.That(cluster.MemoryNetwork.Log.Contains("reset n2→n1", StringComparer.Ordinal), Is.EqualTo(isHalted));

        LogPosition Answer(INode node)
        {
            if (node.Id != halted.Id || halted.Calls.Contains("kill"))
                return new LogPosition(1, 1);
            asked++;
            throw new GrpcException(answer, "nobody is there");
        }
    }
}
