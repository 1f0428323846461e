using Elastickv.Node.Defects;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Defects;

/// <summary>A defect that keeps a node from working at all would prove nothing.</summary>
[Category("Slow")]
public sealed class PlantedNodeTests
{
    private static IEnumerable<string> Names => DefectCatalogue.All.Select(defect => defect.Name);

    [TestCaseSource(nameof(Names))]
    public async Task A_node_with_a_defect_starts_serves_and_starts_again(string name)
    {
        await using var cluster = new TestCluster(founders: 1) { IsCapable = true, Seams = DefectCatalogue.Plant([name]) };
        await cluster.StartAllAsync();
        await cluster.LeaderAsync();
        Assert.That(await CallAsync(cluster, "SET", "key", "value"), Does.Contain("OK"));

        await cluster.StopAsync(0);
        await cluster.StartAllAsync();
        await cluster.LeaderAsync();

        Assert.That(await CallAsync(cluster, "GET", "key"), Does.Contain("value"));
    }

    private static async Task<string> CallAsync(TestCluster cluster, params string[] words)
    {
        using var client = await RawClient.ConnectAsync(cluster[0].RedisEndPoint);
        return await client.CallAsync(words);
    }
}
