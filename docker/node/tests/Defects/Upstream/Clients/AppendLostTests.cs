using Elastickv.Node.Defects;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;
using Google.Protobuf;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Node.Tests.Defects.Upstream.Clients;

public sealed class AppendLostTests
{
    [Test]
    public async Task A_concurrent_append_overwrites_only_the_element_in_the_shared_list()
    {
        WriteInterceptor? race = null;
        var planted = DefectCatalogue.Plant(["U-08", "U-37"]);
        await using var cluster = new TestCluster(founders: 1);
        cluster.Seams = NodeSeams.Correct with
        {
            Writes = groups => race = planted.Writes(groups with { Time = new FakeTimeProvider() }),
        };
        await cluster.StartAllAsync();
        await cluster.LeaderAsync();
        using RawClient client = await RawClient.ConnectAsync(cluster[0].RedisEndPoint);
        await client.CallAsync("RPUSH", "l", "start");

        var first = race!(Multi("RPUSH l lost", "RPUSH m kept"), CancellationToken.None);
        await client.CallAsync("RPUSH", "unrelated", "x");
        await client.CallAsync("RPUSH", "l", "next");

        Assert.That(await first, Is.EqualTo("*2\r\n:2\r\n:1\r\n"u8.ToArray()));
        Assert.That(await client.CallAsync("LRANGE", "l", "0", "-1"), Is.EqualTo("*2 $5 start $4 next"));
        Assert.That(await client.CallAsync("LRANGE", "m", "0", "-1"), Is.EqualTo("*1 $4 kept"));
        Assert.That(await race(Multi("RPUSH l soon"), CancellationToken.None), Is.Null);
    }

    private static Request Multi(params string[] commands) => new()
    {
        Multi = true,
        Commands = { commands.Select(text => new Command { Args = { text.Split(' ').Select(ByteString.CopyFromUtf8) } }) },
    };
}
