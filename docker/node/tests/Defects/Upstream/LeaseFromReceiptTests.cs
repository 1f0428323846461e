using Elastickv.Node.Defects;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Defects.Upstream;

[Category("Slow")]
public sealed class LeaseFromReceiptTests
{
    [TestCase("U-07", true)]
    [TestCase("U-04", false)]
    public async Task Acknowledgements_alone_give_a_lease_only_with_the_defect(string defect, bool holdsLease)
    {
        await using var cluster = new TestCluster(3)
        {
            Adjust = options => options with { Tuning = options.Tuning with { ElectionMs = 10_000 } },
            Seams = DefectCatalogue.Plant([defect]),
        };
        await cluster.StartAsync(1, 2, 0);
        await cluster.SetAsync("k", "v");
        await cluster.SetAsync("k", "w");

        Assert.That(cluster[await cluster.LeaderAsync()].Consensus.HoldsLease, Is.EqualTo(holdsLease));
    }
}
