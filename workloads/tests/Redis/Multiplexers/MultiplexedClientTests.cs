using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Redis.Multiplexers;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class MultiplexedClientTests : IAsyncDisposable
{
    private const string Set = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(1);

    private readonly ScriptedServer _server = new();
    private readonly IRedisClient _client;

    public MultiplexedClientTests() => _client = RedisClients.Create(ClientKind.Strict, _server.Address, TimeProvider.System);

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        _server.Dispose();
    }

    /// <summary>Left to itself the library writes a key of its own each time it connects, which a checker must neither find on a disk nor wait for.</summary>
    [TestCase("+OK\r\n")]
    [TestCase("$2\r\nOK\r\n")]
    public async Task The_client_sends_only_pings_before_a_command_and_accepts_both_OK_forms(string reply)
    {
        var exchange = _client.ExchangeAsync(RespCommand.Of("SET", "k", "v"), Long, default);
        using var connection = await ConnectAsync();
        await ScriptedServer.ExpectAfterPingsAsync(connection, Set);
        await ScriptedServer.SendAsync(connection, reply);

        Assert.That(Reply(await exchange).IsOk);
    }

    [TestCase("$-1\r\n", "nil")]
    [TestCase("$1\r\nv\r\n", "v")]
    [TestCase(":-7\r\n", ":-7")]
    [TestCase("*2\r\n$1\r\na\r\n$-1\r\n", "[a, nil]")]
    [TestCase("*-1\r\n", "nil")]
    [TestCase("-NOTLEADER etcd raft engine is not leader\r\n", "-NOTLEADER etcd raft engine is not leader")]
    [TestCase("-dial tcp 127.0.0.1:6379: connect: connection refused\r\n", "-dial tcp 127.0.0.1:6379: connect: connection refused")]
    public async Task Every_kind_of_reply_arrives_as_the_node_sent_it(string wire, string expected)
    {
        var exchange = _client.ExchangeAsync(RespCommand.Of("GET", "k"), Long, default);
        using var connection = await ConnectAsync();
        await ScriptedServer.ExpectAfterPingsAsync(connection, "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n");
        await ScriptedServer.SendAsync(connection, wire);

        Assert.That($"{Reply(await exchange)}", Is.EqualTo(expected));
    }

    [Test]
    public async Task A_blocking_command_is_sent_like_any_other()
    {
        var exchange = _client.ExchangeAsync(RespCommand.Of("BLPOP", "k", "0.2"), Long, default);
        using var connection = await ConnectAsync();
        await ScriptedServer.ExpectAfterPingsAsync(connection, "*3\r\n$5\r\nBLPOP\r\n$1\r\nk\r\n$3\r\n0.2\r\n");
        await ScriptedServer.SendAsync(connection, "*2\r\n$1\r\nk\r\n$1\r\nv\r\n");

        Assert.That($"{Reply(await exchange)}", Is.EqualTo("[k, v]"));
    }

    /// <summary>Following it would do the command at another node than the one that the history names; here that one never answers.</summary>
    [Test]
    public async Task A_redirection_is_an_error_and_not_followed()
    {
        using var elsewhere = new ScriptedServer();
        var exchange = _client.ExchangeAsync(RespCommand.Of("SET", "k", "v"), Long, default);
        using var connection = await ConnectAsync();
        await ScriptedServer.ExpectAfterPingsAsync(connection, Set);
        await ScriptedServer.SendAsync(connection, $"-MOVED 1 {elsewhere.Address}\r\n");

        Assert.That(Reply(await exchange).IsError);
    }

    [TestCase("*2\r\n$2\r\nOK\r\n-ERR not a number\r\n", "[OK, -ERR not a number]")]
    [TestCase("*-1\r\n", "nil")]
    [TestCase("-EXECABORT Transaction discarded because of previous errors.\r\n", "-EXECABORT Transaction discarded because of previous errors.")]
    public async Task The_reply_to_a_transaction_is_that_of_exec(string wire, string expected)
    {
        var exchange = _client.TransactAsync([RespCommand.Of("SET", "k", "v"), RespCommand.Of("INCR", "k")], Long, default);
        using var connection = await ConnectAsync();
        await ScriptedServer.ExpectAfterPingsAsync(connection, $"*1\r\n$5\r\nMULTI\r\n{Set}*2\r\n$4\r\nINCR\r\n$1\r\nk\r\n*1\r\n$4\r\nEXEC\r\n");
        await ScriptedServer.SendAsync(connection, $"+OK\r\n+QUEUED\r\n+QUEUED\r\n{wire}");

        Assert.That($"{Reply(await exchange)}", Is.EqualTo(expected));
    }

    [Test]
    public async Task A_timeout_after_sending_leaves_no_answer_and_a_late_reply_is_never_taken_for_another()
    {
        using var cancel = new CancellationTokenSource();
        var exchange = _client.ExchangeAsync(RespCommand.Of("SET", "k", "v"), Long, cancel.Token);
        using var connection = await ConnectAsync();
        await ScriptedServer.ExpectAfterPingsAsync(connection, Set);
        await cancel.CancelAsync();

        Assert.That(await exchange, Is.EqualTo(new RespExchange.NoAnswer("timeout") { Failure = Failure.TimedOut }));
        Assert.That(_client.IsLost);
        Assert.That(await _client.ExchangeAsync(RespCommand.Of("GET", "k"), Long, default), Is.EqualTo(new RespExchange.NotSent("connection lost earlier")));
    }

    [Test]
    public async Task A_refused_connection_means_nothing_was_sent_and_may_be_tried_again_by_the_next_operation()
    {
        _server.StopListening();

        Assert.That(await _client.ExchangeAsync(RespCommand.Of("GET", "k"), Long, default), Is.EqualTo(new RespExchange.NotSent("connect: ConnectionRefused")));
        Assert.That(_client.IsLost, Is.False);
    }

    private async Task<Socket> ConnectAsync()
    {
        var connection = await _server.AcceptAsync();
        await ScriptedServer.ExpectAsync(connection, ScriptedServer.Ping);
        await ScriptedServer.SendAsync(connection, "+PONG\r\n");
        return connection;
    }

    private static RespReply Reply(RespExchange exchange) =>
        exchange is RespExchange.Answered answered ? answered.Reply : throw new AssertionException($"{exchange}");
}
