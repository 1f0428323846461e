using Elastickv.Node.Defects;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Defects.Upstream.Clients;

public sealed class RepeatedNamesTests
{
    [Test]
    public async Task With_U_20_a_name_that_is_given_twice_counts_twice()
    {
        await using var cluster = new TestCluster(founders: 1) { Seams = DefectCatalogue.Plant(["U-20"]) };
        await cluster.StartAllAsync();
        await cluster.LeaderAsync();
        using RawClient client = await RawClient.ConnectAsync(cluster[0].RedisEndPoint);
        const string Commands =
            "SET a 1; RENAME a a; EXISTS a; SET a 1; DEL a a; SADD s x y z; SREM s x x; SCARD s; "
            + "HSET h f 1 g 2; HDEL h f f";

        var replies = new List<string>();
        foreach (string command in Commands.Split("; "))
            replies.Add(await client.CallAsync(command.Split(' ')));

        Assert.That(string.Join(' ', replies), Is.EqualTo("+OK +OK :0 +OK :2 :3 :2 :1 :2 :2"));
    }
}
