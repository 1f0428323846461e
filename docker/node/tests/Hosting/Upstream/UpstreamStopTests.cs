using System.Net.Sockets;
using System.Runtime.InteropServices;
using Elastickv.Node.Consensus;
using Elastickv.Node.Hosting.Upstream;
using Elastickv.Node.Logging;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Hosting.Upstream;

public sealed class UpstreamStopTests
{
    [Test]
    public async Task A_leader_hands_over_closes_its_ports_and_exits_once_its_peers_have_left()
    {
        await using var cluster = new TestCluster(3) { Adjust = Recordings.AsUpstream };
        await cluster.StartAllAsync();
        await cluster.AppliedEverywhereAsync((await cluster.SetAsync("k", "v")).Index);
        var leader = await cluster.LeaderAsync();
        int[] ports = [cluster[leader].LocalEndPoint.Port, cluster[leader].RedisEndPoint.Port];
        var stop = Create(cluster, Timeout.InfiniteTimeSpan);

        var exit = stop.RunAsync(cluster[leader]);
        stop.Handle(new PosixSignalContext(PosixSignal.SIGTERM));
        await TestCluster.UntilAsync(() => !ports.Any(Accepts), "closed ports");

        Assert.That(cluster.Log.ToString(), Does.Contain("INFO shutdown signal received, stopping signal=terminated"));
        Assert.That(cluster.Log.ToString(), Does.Contain("INFO shutdown leadership transfer completed group=1"));
        Assert.That(exit.IsCompleted, Is.False, "the peers' streams are open");
        foreach (var peer in cluster.Running.Where(node => node != leader).ToList())
            await cluster.StopAsync(peer);
        Assert.That(await exit, Is.Zero);
    }

    [Test]
    public async Task Streams_that_stay_open_are_closed_after_the_timeout()
    {
        await using var cluster = new TestCluster(2) { Adjust = Recordings.AsUpstream };
        await cluster.StartAllAsync();
        await cluster.AppliedEverywhereAsync((await cluster.SetAsync("k", "v")).Index);
        var stop = Create(cluster, TimeSpan.FromMilliseconds(50));

        stop.Handle(new PosixSignalContext(PosixSignal.SIGTERM));

        Assert.That(await stop.RunAsync(cluster[1 - await cluster.LeaderAsync()]), Is.Zero);
        Assert.That(cluster.Log.ToString(), Does.Contain("WARN gRPC graceful stop did not finish in time"));
    }

    [Test]
    public async Task A_halted_node_logs_the_reason_last_and_exits_with_1()
    {
        await using var cluster = new TestCluster(1) { Adjust = Recordings.AsUpstream };
        await cluster.StartAllAsync();
        await cluster.LeaderAsync();
        var exit = Create(cluster, Timeout.InfiniteTimeSpan).RunAsync(cluster[0]);

        // A node without keys cannot apply a rotation.
        byte[] rotation = [(byte)Opcode.Rotation];
        await ((Task)cluster[0].Consensus.ProposeAsync(rotation, ProposalKind.Admin, CancellationToken.None))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        Assert.That(await exit, Is.EqualTo(1));
        Assert.That(
            cluster.Log.ToString(),
            Does.Match("(?s)ERROR etcd raft engine shutting down.* failed to serve: raft group 1 engine stopped: "));
    }

    private static UpstreamStop Create(TestCluster cluster, TimeSpan drainTimeout) =>
        new(new NodeLog(cluster.Log, TimeProvider.System), TimeProvider.System) { DrainTimeout = drainTimeout };

    private static bool Accepts(int port)
    {
        try
        {
            using var client = new TcpClient("127.0.0.1", port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
