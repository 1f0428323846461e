using System.Text;
using Elastickv.Node.Consensus;
using Elastickv.Node.Redis;
using Elastickv.Node.Redis.Dialects;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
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
    public async Task Xread_without_block_does_not_wait()
    {
        await using var fixture = new ServerFixture();
        using RawClient client = await ServerFixture.ConnectAsync(
            fixture.Start(fixture.Group.Member("n1"), ServerFixture.Upstream()));

        Assert.That(await client.CallAsync("XREAD", "STREAMS", "s", "0"), Is.EqualTo("$-1"));
    }

    [TestCase(true, "-ERR operation outcome unknown")]
    [TestCase(false, "-NOTLEADER leader unavailable")]
    public async Task A_lost_leadership_has_a_fixed_text_through_a_follower(bool mayHaveHappened, string error)
    {
        await using var fixture = new ServerFixture();
        FakeConsensus leader = fixture.Group.Member("n1");
        int proposals = 0;
        leader.BeforeApply = _ => throw new NotLeaderException($"attempt {++proposals}", mayHaveHappened);
        string address = $"{fixture.Start(leader, ServerFixture.Upstream()).LocalEndPoint}";
        using RawClient client = await ServerFixture.ConnectAsync(
            fixture.StartFollower(fixture.Group.Member("n2"), "n1", address, ServerFixture.Upstream()));

        Assert.That(await client.CallAsync("SET", "k", "v"), Is.EqualTo(error));
        Assert.That(await ExecAsync(client, "SET k v", "GET k"), Is.EqualTo(error));
        Assert.That(proposals, Is.EqualTo(2), "the follower does not retry");
    }

    [Test]
    public async Task A_read_without_a_quorum_has_no_fence()
    {
        await using var fixture = new ServerFixture();
        FakeConsensus leader = fixture.Group.Member("n1");
        leader.Fence = _ => throw new OperationCanceledException();
        using RawClient client = await ServerFixture.ConnectAsync(fixture.Start(leader, ServerFixture.Upstream()));

        Assert.That(await client.CallAsync("GET", "k"), Is.EqualTo("-ERR read fence unavailable"));
    }

    /// <param name="apart">The first letters of the keys that the second group holds.</param>
    [TestCase("SET r1 v", "r", true)]
    [TestCase("HSET r1 f v", "r", true)]
    [TestCase("RPUSH r1 v", "r", true)]
    [TestCase("XADD r1 * f v", "r", true)]
    [TestCase("GET a; GET r1", "r", true)]
    [TestCase("GET a; DEL b r1", "r", true)]
    [TestCase("SET a v", "dr", true)]
    [TestCase("SET a v; RPUSH b v", "r", false)]
    [TestCase("HSET a f v", "dr", false)]
    [TestCase("GET r1", "r", false)]
    [TestCase("SADD r1 m", "r", false)]
    [TestCase("SETEX r1 9 v", "r", false)]
    [TestCase("EVAL script 2 a r1", "r", false)]
    public void A_snapshot_over_several_groups_is_refused(string request, string apart, bool isRefused)
    {
        Arguments[] commands = [.. request.Split("; ")
            .Select(command => command.Split(' ').Select(word => Encoding.ASCII.GetBytes(word).AsMemory()))
            .Select(words => new Arguments([.. words], words.Count()))];

        string? error = new UpstreamRedisDialect().FindGroupError(
            new RoutedRequest(commands, IsMulti: commands.Length > 1, Read: null, IsForwarded: false),
            key => apart.Contains((char)key[0], StringComparison.Ordinal) ? 2UL : 1UL);

        Assert.That(
            error, Is.EqualTo(isRefused ? "cross-group snapshot requires readWatermarkAdvance on every peer" : null));
    }

    [Test]
    public async Task A_follower_scans_and_reads_streams()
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
