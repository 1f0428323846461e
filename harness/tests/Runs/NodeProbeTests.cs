using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs;

internal class NodeProbeTests
{
    [Test]
    public async Task The_probe_finds_missing_calls_and_the_median_write_and_leaves_the_cluster_as_it_was()
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(default);
        var writes = new Queue<double?>([null, 900, 40, 20, 30, 10]);
        var isolated = new HashSet<string?>();
        var control = new MemoryControl(cluster)
        {
            Unimplemented = { "RewrapDEKs", "RetireDEK" },
            WriteTime = () => writes.Dequeue() is { } milliseconds ? TimeSpan.FromMilliseconds(milliseconds) : null,
            Position = node =>
            {
                isolated.Add(cluster.MemoryNetwork.Isolated);
                return new LogPosition(1, 1) { Follows = cluster.MemoryNetwork.Isolated != node.Id };
            },
        };

        var profile = await NodeProbe.ProbeAsync(cluster, control, TimeProvider.System, default);

        Assert.That(profile.UnimplementedCalls, Is.EqualTo(["RetireDEK", "RewrapDEKs"]));
        Assert.That(profile.WriteLatency, Is.EqualTo(TimeSpan.FromMilliseconds(30)));
        Assert.That(isolated.OfType<string>(), Is.EqualTo(["n3"]), "a follower, never the leader");
        Assert.That((cluster.MemoryNetwork.Isolated, control.Calls.Count), Is.EqualTo(((string?)null, 0)));
    }

    [TestCase(0.45, 0.3, 0.6)]
    [TestCase(3.0, 0.3, 4.5)]
    [TestCase(2.0, null, 3.0)]
    [TestCase(0.0, null, 0.6)]
    public void The_requested_election_timeout_counts_only_if_the_node_keeps_to_it(double draw, double? requested, double expected) =>
        Assert.That(
            NodeProbe.EstimateElectionTime(
                TimeSpan.FromSeconds(draw),
                requested is { } seconds ? TimeSpan.FromSeconds(seconds) : null).TotalSeconds,
            Is.EqualTo(expected).Within(0.001));

    [TestCase(0.6, 5, 2)]
    [TestCase(4.5, 5, 4.5)]
    [TestCase(0.6, 80, 8)]
    [TestCase(0.6, 2000, 30)]
    public void A_timeout_grows_with_slow_elections_and_writes(double election, double writeMilliseconds, double expected)
    {
        var profile = new NodeProfile
        {
            ElectionTime = TimeSpan.FromSeconds(election),
            WriteLatency = TimeSpan.FromMilliseconds(writeMilliseconds)
        };

        Assert.That(profile.ScaleTimeout(TimeSpan.FromSeconds(2)).TotalSeconds, Is.EqualTo(expected).Within(0.001));
    }
}
