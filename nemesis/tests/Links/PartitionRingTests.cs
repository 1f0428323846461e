using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Links;

internal sealed class PartitionRingTests
{
    [Test]
    public void Each_node_keeps_a_majority_of_its_own([Range(3, 9)] int nodes)
    {
        List<string> ring = [.. NodeIds.All(nodes)];
        var cuts = PartitionRing.FindCuts(ring).ToList();
        var reached = ring.ConvertAll(one => ring.FindAll(other => !cuts.Contains((one, other))));

        Assert.That(reached.Select(side => side.Count), Has.All.GreaterThan(nodes / 2));
        Assert.That(reached.Select(side => string.Join(',', side)), Is.Unique);
    }
}
