using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.Dialects;

/// <summary>Imitates upstream's harmless differences from Redis. Its bugs are planted separately, as defects.</summary>
internal sealed class UpstreamRedisDialect : RedisDialect
{
    private const int SlotsPerCpu = 2, ConnectionsPerClient = 512, LongestName = 64;

    private const string OutcomeUnknown = "ERR operation outcome unknown";
    private const string FenceUnavailable = "ERR read fence unavailable";

    /// <summary>The timeout used when a blocking command specifies a timeout of 0.</summary>
    private const double LongestWaitSeconds = 30;

    private static readonly FrozenSet<string> Heavy = Names(
        "eval evalsha dbsize keys scan hgetall lrange smembers xread xrange xrevrange zcount zpopmin zrange "
        + "zrangebyscore zrevrange zrem zremrangebyrank zremrangebyscore bzpopmin");

    private static readonly FrozenSet<string> Transactional =
        Names("set get del exists incr hset hmset rpush lrange zincrby expire pexpire");

    /// <summary>The commands that read from a transaction's snapshot, even without MULTI.</summary>
    private static readonly FrozenSet<string> Snapshotted = Names("set incr hset hmset rpush lrange xadd");

    /// <summary>The commands whose snapshot also covers an old form of a list's rows.</summary>
    private static readonly FrozenSet<string> CoverOldLists = Names("set incr del expire pexpire rpush lrange");

    private static readonly FrozenSet<string> Unkeyed = Names(
        "ping info select command client hello publish subscribe");

    public override ReadOnlyMemory<byte> TimeoutReply { get; } = "$-1\r\n"u8.ToArray();

    public override bool AbortsTransactionOnError => false;

    public override RedisServerOptions Configure(RedisServerOptions options)
    {
        int cpus = Read("GOMAXPROCS") is > 0 and var given ? given : Environment.ProcessorCount;
        return options with
        {
            LeaderSearch = TimeSpan.Zero,
            WaitsForCutover = false,
            ForwardLimit = TimeSpan.FromSeconds(3),
            InnerForwardLimit = options.CommandLimit,
            LeaderRefusal = "NOTLEADER leader unavailable",
            NotLeaderReason = reason => reason switch
            {
                "leader not found" => reason,
                "leadership transfer in progress" => "etcd raft leadership transfer is in progress",
                _ => "etcd raft engine is not leader",
            },
            ConflictWindow = TimeSpan.FromMilliseconds(25),
            HeavyCommandSlots = Read("ELASTICKV_REDIS_HEAVY_COMMAND_SLOTS") ?? (SlotsPerCpu * cpus),
            ConnectionsPerClient = Read("ELASTICKV_REDIS_PER_PEER_CONNECTIONS") ?? ConnectionsPerClient,
        };

        int? Read(string variable) =>
            int.TryParse(options.Environment(variable), CultureInfo.InvariantCulture, out int value) ? value : null;
    }

    public override CommandSpec? Find(ReadOnlySpan<byte> name) =>
        base.Find(name) is { Name: not "blpop" } spec ? spec : null;

    public override string Unsupported(ReadOnlySpan<byte> name) => $"ERR unsupported command '{Text(name)}'";

    public override string? FindArityError(CommandSpec spec, int words)
    {
        bool isRight = spec.Name switch
        {
            "lpop" or "rpop" => words == 2,
            "flushdb" or "flushall" => words == 1,
            _ => spec.Accepts(words),
        };
        return isRight ? null : CommandException.WrongArity(spec.Name.ToUpperInvariant()).Message;
    }

    public override string? FindQueueingError(Arguments command) =>
        Unkeyed.Contains(Text(command[0])) ? null : Unsupported(command[0]);

    public override string? FindTransactionError(IReadOnlyList<Arguments> commands) => commands
        .Select(command => Text(command[0]))
        .Where(name => !Transactional.Contains(name))
        .Select(name => $"ERR unsupported command '{name.ToUpperInvariant()}'")
        .FirstOrDefault();

    /// <summary>
    /// Refuses a snapshot over several groups. Each snapshot covers some internal rows, so only keys in the group of
    /// those can have one. The old rows of a list are routed as if their key began with <c>d|</c>.
    /// </summary>
    public override string? FindGroupError(RoutedRequest request, Func<ReadOnlySpan<byte>, ulong> groupOfKey)
    {
        ulong home = groupOfKey("!"u8);
        bool spansGroups = request.Commands.Any(command => Text(command[0]) is var name
            && (request.IsMulti ? Transactional : Snapshotted).Contains(name)
            && (Keys(command).Any(key => groupOfKey(command[key]) != home)
                || (CoverOldLists.Contains(name) && groupOfKey("d|"u8) != home)));
        return spansGroups ? "cross-group snapshot requires readWatermarkAdvance on every peer" : null;
    }

    /// <summary>Hides a lost leadership, a timeout and any failure of the connection to the leader.</summary>
    public override string Reword(RoutedRequest request, RouteOutcome failure) => failure.ErrorText switch
    {
        ErrorReplies.DeadlineExceeded when request.IsRead => FenceUnavailable,
        var error when ErrorReplies.FindNetworkError(error) is not null => OutcomeUnknown,
        var error => failure.IsOpen || ErrorReplies.IsDefinite(error) ? error : OutcomeUnknown,
    };

    public override bool Forwards(CommandSpec spec) => !spec.IsScript;

    public override bool IsHeavy(CommandSpec spec) => Heavy.Contains(spec.Name);

    public override double WaitSeconds(double? seconds) => seconds is 0 ? LongestWaitSeconds : seconds ?? 0;

    /// <summary>
    /// Re-encodes a reply as upstream's follower does: statuses become bulk strings, and a failed EXEC's error is
    /// repeated for each command, unless it concerns the cluster.
    /// </summary>
    public override ReadOnlyMemory<byte> Relay(RoutedRequest request, ReadOnlyMemory<byte> reply)
    {
        ReadOnlySpan<byte> rest = reply.Span;
        using var relayed = new RespWriter(int.MaxValue);
        if (request.IsMulti && rest[0] == '-'
            && RouteOutcome.Done(reply).ErrorText is not (ErrorReplies.Busy or OutcomeUnknown or FenceUnavailable))
        {
            relayed.Array(request.Commands.Count);
            for (int i = 0; i < request.Commands.Count; i++)
                relayed.Raw(rest);

            return relayed.Written.ToArray();
        }

        while (!rest.IsEmpty)
            rest = rest[RelayValue(rest, relayed)..];

        return relayed.Written.ToArray();
    }

    public override bool TryAnswer(Arguments command, (string Role, string Leader) node, RespWriter reply)
    {
        if (command.Is(0, "PING"u8))
            reply.SimpleString("PONG"u8);
        else if (command.Is(0, "INFO"u8))
            reply.Bulk(Encoding.UTF8.GetBytes(Info(node.Role, node.Leader)));
        else if (command.Is(0, "SELECT"u8) && command.Count == 2 && RespInteger.TryParse(command[1], out _))
            reply.SimpleString("OK"u8);
        else
            return false;

        return true;
    }

    /// <returns>The length of the value, or of its header if it is an array.</returns>
    private static int RelayValue(ReadOnlySpan<byte> value, RespWriter relayed)
    {
        int end = value.IndexOf("\r\n"u8);
        int length = end + 2;
        if (value[0] == '$' && RespInteger.TryParse(value[1..end], out long size) && size >= 0)
            length += (int)size + 2;

        if (value[0] == '+')
            relayed.Bulk(value[1..end]);
        else
            relayed.Raw(value[..length]);

        return length;
    }

    /// <returns>The positions of the keys in a command that MULTI takes.</returns>
    private static IEnumerable<int> Keys(Arguments command) =>
        Enumerable.Range(1, CommandTable.Find(command[0])!.HasManyKeys ? command.Count - 1 : 1);

    private static string Info(string role, string leader) =>
        $"# Server\r\nredis_version:7.2.0\r\nloading:0\r\nrole:{role}\r\n\r\n"
        + $"# Replication\r\nrole:{role}\r\nraft_leader_redis:{leader}\r\n";

    private static string Text(ReadOnlySpan<byte> name) =>
        Encoding.ASCII.GetString(name[..Math.Min(name.Length, LongestName)]);

    private static FrozenSet<string> Names(string names) =>
        names.Split(' ').ToFrozenSet(StringComparer.OrdinalIgnoreCase);
}
