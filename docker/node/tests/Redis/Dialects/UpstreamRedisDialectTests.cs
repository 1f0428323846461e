using Elastickv.Node.Consensus;
using Elastickv.Node.Redis;
using Elastickv.Node.Redis.Dialects;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Redis.Dialects;

/// <summary>What the transcripts cannot show, because it needs concurrency or a failure.</summary>
public sealed class UpstreamRedisDialectTests
{
    private const string Slots = "ELASTICKV_REDIS_HEAVY_COMMAND_SLOTS";

    [Test]
    public async Task Heavy_commands_are_busy_while_the_slots_are_taken_and_are_not_executed()
    {
        await using var fixture = new ServerFixture();
        FakeConsensus leader = fixture.Group.Member("n1");
        RedisServer server = fixture.Start(leader, ServerFixture.Upstream((Slots, "1")));
        RedisServer follower = fixture.StartFollower(
            fixture.Group.Member("n2"), "n1", $"{server.LocalEndPoint}", ServerFixture.Upstream());
        using RawClient slow = await ServerFixture.ConnectAsync(server);
        using RawClient client = await ServerFixture.ConnectAsync(follower);
        (Task<string> script, TaskCompletionSource release) = await HoldAsync(leader, slow, "EVAL", "return 1", "0");

        Assert.That(await client.CallAsync("LRANGE", "l", "0", "-1"), Is.EqualTo("-BUSY server overloaded"));
        Assert.That(await ExecAsync(client, "RPUSH l a", "LRANGE l 0 -1"), Is.EqualTo("-BUSY server overloaded"));
        Assert.That(await ExecAsync(client, "RPUSH l b"), Is.EqualTo("*1 :1"));
        release.SetResult();
        await script;
        Assert.That(await client.CallAsync("LRANGE", "l", "0", "-1"), Is.EqualTo("*1 $1 b"));
    }

    [TestCase("GOMAXPROCS", "3", 6)]
    [TestCase(Slots, "0", 0)]
    public void The_number_of_slots_follows_the_environment(string variable, string value, int slots) =>
        Assert.That(
            new UpstreamRedisDialect().Configure(ServerFixture.Upstream((variable, value))).HeavyCommandSlots,
            Is.EqualTo(slots));

    [Test]
    public async Task A_contended_write_retries_through_the_log_and_takes_effect_once()
    {
        await using var fixture = new ServerFixture();
        FakeConsensus leader = fixture.Group.Member("n1");
        RedisServer server = fixture.Start(leader, ServerFixture.Upstream());
        using RawClient first = await ServerFixture.ConnectAsync(server);
        using RawClient second = await ServerFixture.ConnectAsync(server);
        (Task<string> winner, TaskCompletionSource release) = await HoldAsync(leader, first, "INCR", "k");

        Task<string> loser = second.CallAsync("INCR", "k");
        await TestCluster.UntilAsync(() => fixture.Group.Applied.Count > 0, "lost attempt");
        release.SetResult();

        Assert.That(await Task.WhenAll(winner, loser), Is.EqualTo(new[] { ":1", ":2" }));
        Assert.That(fixture.Group.Applied[0].Commands, Is.Empty);
    }

    [Test]
    public async Task A_write_that_loses_every_attempt_fails_and_changes_nothing()
    {
        await using var fixture = new ServerFixture();
        FakeConsensus leader = fixture.Group.Member("n1");
        RedisServer server = fixture.Start(leader, ServerFixture.Upstream());
        using RawClient first = await ServerFixture.ConnectAsync(server);
        using RawClient second = await ServerFixture.ConnectAsync(server);
        (Task<string> winner, TaskCompletionSource release) = await HoldAsync(leader, first, "INCR", "k");

        Assert.That(await second.CallAsync("INCR", "k"), Does.StartWith("-ERR redis txn retry limit exceeded"));
        release.SetResult();
        Assert.That(await winner, Is.EqualTo(":1"));
    }

    [Test]
    public async Task A_write_during_the_cutover_fails_at_once_and_so_does_each_command_of_a_transaction()
    {
        const string Error = "-ERR raft engine: envelope cutover in progress";
        await using var fixture = new ServerFixture();
        FakeConsensus leader = fixture.Group.Member("n1");
        int proposals = 0;
        leader.BeforeApply = _ => ++proposals <= 2 ? throw new CutoverInProgressException() : Task.CompletedTask;
        string address = $"{fixture.Start(leader, ServerFixture.Upstream()).LocalEndPoint}";
        using RawClient client = await ServerFixture.ConnectAsync(
            fixture.StartFollower(fixture.Group.Member("n2"), "n1", address, ServerFixture.Upstream()));

        Assert.That(await client.CallAsync("SET", "k", "v"), Is.EqualTo(Error));
        Assert.That(await ExecAsync(client, "SET k v", "GET k"), Is.EqualTo($"*2 {Error} {Error}"));
    }

    [Test]
    public async Task Xread_without_block_waits_for_an_entry()
    {
        await using var fixture = new ServerFixture();
        FakeConsensus leader = fixture.Group.Member("n1");
        RedisServer server = fixture.Start(leader, ServerFixture.Upstream());
        using RawClient client = await ServerFixture.ConnectAsync(server);
        using RawClient other = await ServerFixture.ConnectAsync(server);

        Task<string> waiting = client.CallAsync("XREAD", "STREAMS", "s", "0");
        await TestCluster.UntilAsync(() => leader.Fences >= 2, "second attempt");
        await other.CallAsync("XADD", "s", "1-0", "f", "v");

        Assert.That(await waiting, Is.EqualTo("*1 *2 $1 s *1 *2 $3 1-0 *2 $1 f $1 v"));
    }

    [Test]
    public async Task Without_defects_a_follower_scans_and_reads_streams()
    {
        await using var fixture = new ServerFixture();
        string address = $"{fixture.Start(fixture.Group.Member("n1"), ServerFixture.Upstream()).LocalEndPoint}";
        using RawClient client = await ServerFixture.ConnectAsync(
            fixture.StartFollower(fixture.Group.Member("n2"), "n1", address, ServerFixture.Upstream()));
        await client.CallAsync("XADD", "s", "1-0", "f", "+OK\r\n");

        Assert.That(await client.CallAsync("SCAN", "0"), Is.EqualTo("*2 $1 0 *1 $1 s"));
        Assert.That(
            await client.CallAsync("XREAD", "STREAMS", "s", "0"), Is.EqualTo("*1 *2 $1 s *1 *2 $3 1-0 *2 $1 f $5 +OK"));
    }

    [Test]
    public async Task A_client_address_has_a_limited_number_of_connections()
    {
        await using var fixture = new ServerFixture();
        RedisServer server = fixture.Start(
            fixture.Group.Member("n1"), ServerFixture.Upstream(("ELASTICKV_REDIS_PER_PEER_CONNECTIONS", "1")));
        using RawClient first = await ServerFixture.ConnectAsync(server);
        using RawClient second = await ServerFixture.ConnectAsync(server);

        Assert.That(await second.ReceiveAsync(), Is.EqualTo("-ERR max connections per client exceeded"));
        Assert.That(await first.CallAsync("PING"), Is.EqualTo("+PONG"));
    }

    /// <summary>Sends a write and keeps it in flight until it is released.</summary>
    private static async Task<(Task<string> Reply, TaskCompletionSource Release)> HoldAsync(
        FakeConsensus leader, RawClient client, params string[] words)
    {
        var proposed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        leader.BeforeApply = stop => proposed.TrySetResult() ? release.Task.WaitAsync(stop) : Task.CompletedTask;
        Task<string> reply = client.CallAsync(words);
        await proposed.Task.WaitAsync(TimeSpan.FromMinutes(2));
        return (reply, release);
    }

    private static async Task<string> ExecAsync(RawClient client, params string[] commands)
    {
        await client.CallAsync("MULTI");
        foreach (string command in commands)
            await client.CallAsync(command.Split(' '));

        return await client.CallAsync("EXEC");
    }
}
