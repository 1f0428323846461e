using Elastickv.Node.Defects;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Defects.Upstream;

public sealed class ScriptReadsUncheckedTests
{
    private const string Join = "return redis.call('SET', 'b', redis.call('GET', 'a') .. redis.call('GET', 'b'))";

    [TestCase("a", "$2 ab")]
    [TestCase("b", "$2 aX")]
    public async Task A_script_misses_a_change_only_of_a_key_that_it_does_not_write(string changed, string stored)
    {
        await using var cluster = new TestCluster(founders: 1);
        cluster.Seams = DefectCatalogue.Plant(["U-62"]) with
        {
            Group = group => new Overtaken(group, () => cluster.SetAsync(changed, "X")),
        };
        await cluster.StartAllAsync();
        await cluster.SetAsync("a", "a");
        await cluster.SetAsync("b", "b");
        using RawClient client = await RawClient.ConnectAsync(cluster[0].RedisEndPoint);

        await client.CallAsync("EVAL", Join, "0");

        Assert.That(await client.CallAsync("GET", "b"), Is.EqualTo(stored));
        Assert.That(await client.CallAsync("GET", changed), Does.EndWith("X"));
    }
}
