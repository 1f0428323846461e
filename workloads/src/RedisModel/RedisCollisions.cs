using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;

namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>
/// The Redis requests that can conflict. One that begins with <c>EXEC</c> or <c>EVAL</c> is a transaction or script
/// of the commands that follow, with semicolons between them.
/// </summary>
internal static class RedisCollisions
{
    private const string Text = "GET $key", List = "LRANGE $key 0 -1", Hash = "HGETALL $key", Set = "SMEMBERS $key";
    private const string Sorted = "ZRANGE $key 0 -1 WITHSCORES", Stream = "XRANGE $key - +";

    private static readonly ImmutableArray<CollisionRow> Creations =
    [
        new("SET $key $value NX", Text), new("SETNX $key $value", Text), new("SETEX $key 100000 $value", Text),
        new("INCR $key", Text), new("RPUSH $key $value", List), new("LPUSH $key $value $value", List),
        new("HSET $key $a $value $b $value", Hash), new("HMSET $key $c $value", Hash), new("HINCRBY $key $a 1", Hash),
        new("SADD $key $a $b $c", Set), new("ZADD $key 0 $a 0 $b", Sorted), new("ZINCRBY $key 1 $a", Sorted),
        new("XADD $key 5-1 v $value", Stream), "DEL $key",
        new("EXEC EXISTS $key; SET $key $value", Text), new("EXEC HSET $key $a $value; EXISTS $key", Hash),
        new("EVAL SADD $key $a; SCARD $key", Set), new("EVAL RPUSH $key $value; LLEN $key", List),
    ];

    private static readonly ImmutableArray<CollisionRow> ReadOneWriteOther =
        [new("EXEC GET $other; SET $key $canary", Text), new("EVAL GET $other; SET $key $canary", Text)];

    public static CollisionTable Table { get; } = new(
    [
        new("absent", [], Creations, []),
        new("deleted", ["HSET $key $a $value $b $value", "DEL $key"], [.. Creations.Where((_, at) => at % 2 == 0)], []),
        Holding("string", ["SET $other 1", "SET $key 1"], [Text],
        [
            "INCR $key", "GETDEL $key", "SET $key $value XX GET", "EXEC INCR $key; INCR $other",
            "EVAL GET $key; SET $key $value",
        ]),
        Holding("list", ["RPUSH $key a b $value"], [List, "LLEN $key"],
        [
            "RPUSH $key $value", "LPUSH $key $value", "LPOP $key", "RPOP $key", "LSET $key 0 $value", "LREM $key 1 a",
            "LTRIM $key 1 -1", new("RPOPLPUSH $key $other", "LRANGE $other 0 -1"),
            "EXEC RPUSH $key $value; LRANGE $key 0 -1", "EVAL LPOP $key; RPUSH $key $value",
        ]),
        Holding("hash", ["HSET $key $a 1 $b 1"], [Hash, "HLEN $key"],
        [
            "HSET $key $a $value $c $value", "HMSET $key $c $value", "HINCRBY $key $a 1", "HDEL $key $a",
            "EXEC HSET $key $c $value; EXISTS $key", "EVAL HGET $key $a; HSET $key $a $value",
        ]),
        Holding("set", ["SADD $key $a $b"], [Set, "SCARD $key"],
        [
            "SADD $key $a $c", "SREM $key $a", "EVAL SISMEMBER $key $c; SADD $key $c",
        ]),
        Holding("sorted-set", ["ZADD $key 0 $a 5 $b"], [Sorted, "ZCARD $key"],
        [
            "ZADD $key 2 $a 4 $c", "ZINCRBY $key 1 $a", "ZREM $key $a", "ZPOPMIN $key",
            $"BZPOPMIN $key {RedisGrammar.BlockSeconds}", "ZREMRANGEBYRANK $key 0 0", "ZREMRANGEBYSCORE $key 0 0",
            "EXEC ZINCRBY $key 1 $a; EXISTS $key", "EVAL ZSCORE $key $a; ZADD $key 3 $a",
        ]),
        new("tied-scores", ["ZADD $key 0 $a 0 $b"],
            ["ZADD $key 0 $c", "ZINCRBY $key 0 $a", "ZPOPMIN $key", $"BZPOPMIN $key {RedisGrammar.BlockSeconds}"],
            ["ZREVRANGEBYSCORE $key +inf -inf WITHSCORES"]),
        Holding("stream", ["XADD $key 1-1 v $value"], [Stream, "XLEN $key"],
        [
            "XADD $key 5-1 v $value", "XADD $key MAXLEN 1 6-1 v $value", "XTRIM $key MAXLEN 0",
        ]),
        new("blocked-pop", [],
            [CollisionRow.Passive($"BZPOPMIN $key {RedisGrammar.BlockSeconds}"), "ZADD $key 1 $a", "ZINCRBY $key 1 $b"],
            [Sorted]),
        new("blocked-read", ["XADD $key 1-1 v $value"],
            [CollisionRow.Passive($"XREAD {string.Join(' ', RedisGrammar.BlockingRead)} $key 1-1"), "XADD $key 5-1 v $value"],
            [Stream]),
        new("crossed", ["SET $key $canary", "SET $other $canary"], [.. ReadOneWriteOther, new("RENAME $key $other", Text)], [])
        {
            IsCrossed = true,
        },
        new("crossed-absent", [],
        [
            new("EXEC EXISTS $other; SET $key $value", Text), new("EXEC EXISTS $other; HSET $key $a $value", Hash),
            new("EXEC EXISTS $other; ZINCRBY $key 1 $a", Sorted), new("EVAL EXISTS $other; SADD $key $a", Set),
        ],
        []) { IsCrossed = true },
        new("across-groups", [], ReadOneWriteOther, []) { IsCrossed = true, SpansGroups = true },
    ],
    Create);

    /// <summary>A key of one type, on which its own commands meet each other and those for any type.</summary>
    /// <param name="reads">The first reads all of the key.</param>
    private static CollisionSubject Holding(
        string type, ImmutableArray<string> setup, ImmutableArray<string> reads, ImmutableArray<CollisionRow> own) => new(
        type,
        setup,
        [
            .. own, "DEL $key", "PEXPIRE $key 0", new("EXPIRE $key 100000", "TTL $key"),
            new("RENAME $key $other", reads[0].Replace("$key", "$other", StringComparison.Ordinal)),
            new("SET $key $value", Text), new("SETEX $key 100000 $value", Text),
        ],
        reads);

    private static Invocation Create(string group, string request, Func<string, string> valueOf)
    {
        var (function, commands) = request.Split(' ', 2) switch
        {
            ["EXEC", var rest] => (RedisHistory.Multi, rest),
            ["EVAL", var rest] => (RedisHistory.Script, rest),
            var words => (RedisGrammar.ByName[words[0]].IsRead ? FunctionName.Read : RedisHistory.Command, request),
        };
        return RedisProgram.Of(function, group, commands.Split("; ").Select(command =>
            Array.ConvertAll(command.Split(' '), word => word[0] == '$' ? valueOf(word[1..]) : word)));
    }
}
