using Elastickv.Node.Redis;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Redis.Routing;

public sealed class BlockingCommandsTests
{
    [Test]
    public async Task Bzpopmin_waits_for_a_member_and_logs_nothing_meanwhile([Values] bool isAtFollower)
    {
        await using var fixture = new ServerFixture();
        (FakeConsensus leader, RedisServer server) = Start(fixture, isAtFollower);
        using RawClient client = await ServerFixture.ConnectAsync(server);
        using RawClient other = await ServerFixture.ConnectAsync(server);

        Task<string> waiting = client.CallAsync("BZPOPMIN", "none", "z", "0");
        await TestCluster.UntilAsync(() => leader.Fences >= 2, "second attempt");
        Assert.That(fixture.Group.Applied, Is.Empty);
        await other.CallAsync("ZADD", "z", "2", "b", "1", "a");

        Assert.That(await waiting, Is.EqualTo("*3 $1 z $1 a $1 1"));
        Assert.That(await client.CallAsync("ZRANGE", "z", "0", "-1"), Is.EqualTo("*1 $1 b"));
        Assert.That(await client.CallAsync("BZPOPMIN", "none", "0.01"), Is.EqualTo("*-1"));
    }

    [Test]
    public async Task Xread_from_the_last_id_waits_for_the_next_entry(
        [Values] bool isAtFollower, [Values] bool streamExists)
    {
        await using var fixture = new ServerFixture();
        (FakeConsensus leader, RedisServer server) = Start(fixture, isAtFollower);
        using RawClient client = await ServerFixture.ConnectAsync(server);
        using RawClient other = await ServerFixture.ConnectAsync(server);
        if (streamExists)
            await other.CallAsync("XADD", "s", "1-0", "f", "old");

        Task<string> waiting = client.CallAsync("XREAD", "BLOCK", "0", "COUNT", "1", "STREAMS", "s", "$");
        await TestCluster.UntilAsync(() => leader.Fences >= 2, "first attempt");
        await other.CallAsync("XADD", "s", "2-0", "f", "new");

        Assert.That(await waiting, Is.EqualTo("*1 *2 $1 s *1 *2 $3 2-0 *2 $1 f $3 new"));
    }

    [TestCase("XREAD STREAMS s 0", "*-1")]
    [TestCase("XREAD COUNT 1 BLOCK 10 STREAMS s $", "*-1")]
    [TestCase("XREAD BLOCK 10 STREAMS text $", "-WRONGTYPE Operation against a key holding the wrong kind of value")]
    [TestCase("XREAD BLOCK 10 COUNT 1", "-ERR syntax error")]
    [TestCase("BZPOPMIN text 0", "-WRONGTYPE Operation against a key holding the wrong kind of value")]
    [TestCase("BZPOPMIN z inf", "-ERR timeout is not a float or out of range")]
    public async Task A_blocking_command_returns_on_timeout_or_invalid_input(string command, string reply)
    {
        await using var fixture = new ServerFixture();
        using RawClient client = await ServerFixture.ConnectAsync(Start(fixture, isAtFollower: true).Server);
        await client.CallAsync("SET", "text", "v");

        Assert.That(await client.CallAsync(command.Split(' ')), Is.EqualTo(reply));
    }

    private static (FakeConsensus Leader, RedisServer Server) Start(ServerFixture fixture, bool isAtFollower)
    {
        FakeConsensus leader = fixture.Group.Member("n1");
        RedisServer server = fixture.Start(leader);
        return (leader, isAtFollower
            ? fixture.StartFollower(fixture.Group.Member("n2"), "n1", $"{server.LocalEndPoint}")
            : server);
    }
}
