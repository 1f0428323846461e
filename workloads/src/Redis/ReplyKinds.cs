using System.Collections.Frozen;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>The expected RESP reply type of each command that the workloads send.</summary>
internal static class ReplyKinds
{
    private static readonly FrozenSet<string> Integers = Names(
        "DEL EXISTS EXPIRE PEXPIRE TTL PTTL SETNX INCR LPUSH RPUSH LLEN LREM HSET HDEL HINCRBY HEXISTS HLEN SADD SREM "
        + "SISMEMBER SCARD ZADD ZREM ZCARD ZCOUNT ZREMRANGEBYRANK ZREMRANGEBYSCORE XLEN XTRIM");

    private static readonly FrozenSet<string> Texts =
        Names("GET GETDEL LPOP RPOP RPOPLPUSH LINDEX HGET ZSCORE ZINCRBY XADD");

    private static readonly FrozenSet<string> Acknowledgements = Names("SETEX HMSET LSET LTRIM RENAME");

    private static readonly FrozenSet<string> Arrays = Names(
        "EXEC SCAN LRANGE BLPOP HMGET HGETALL SMEMBERS ZRANGE ZREVRANGE ZRANGEBYSCORE ZREVRANGEBYSCORE ZPOPMIN "
        + "BZPOPMIN XRANGE XREVRANGE XREAD");

    /// <summary>Whether a reply that is not an error can answer the command. Unlisted commands may have any.</summary>
    public static bool CanAnswer(RespCommand command, RespReply reply) => command.Name switch
    {
        "SET" => reply.IsOk || (command.Arguments.Length > 3 && reply.Kind == RespKind.Bulk),
        var name when Integers.Contains(name) => reply.Kind == RespKind.Integer,
        var name when Texts.Contains(name) => reply.Kind == RespKind.Bulk,
        var name when Acknowledgements.Contains(name) => reply.IsOk,
        var name when Arrays.Contains(name) => reply.IsNil || reply.Kind == RespKind.Array,
        _ => true,
    };

    private static FrozenSet<string> Names(string names) => names.Split(' ').ToFrozenSet(StringComparer.Ordinal);
}
