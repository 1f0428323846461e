using System.Collections.Frozen;
using System.Collections.Immutable;
using static Elastickv.Jepsen.Workloads.RedisModel.CommandEffect;

namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>
/// Generation rules for the Redis data commands and options that elastickv implements. Flushes are excluded, since they
/// would delete other workloads' keys.
/// </summary>
internal static class RedisGrammar
{
    public const string Text = "string", List = "list", Hash = "hash", Set = "set", Sorted = "zset", Stream = "stream";

    /// <summary>The name by which a known issue keeps the keys of this workload from expiring.</summary>
    public const string ShortTtl = "short TTL";

    private const int Second = 1000;

    public static ImmutableArray<string> Types { get; } = [Text, List, Hash, Set, Sorted, Stream];

    public static ImmutableArray<CommandRule> Rules { get; } =
    [
        new("DEL", null, Changes, draw => draw.Keys()),
        new("EXISTS", null, Reads, draw => draw.Keys()),
        new("TYPE", null, Reads, KeyAlone),
        new("RENAME", null, Changes, draw => [draw.Key(), draw.Key()]),
        new("EXPIRE", null, Changes, draw => [draw.Key(), draw.Ttl(Second), .. draw.Option("NX")]),
        new("PEXPIRE", null, Changes, draw => [draw.Key(), draw.Pick(draw.Ttl(1), draw.Ttl(1), "0")]),
        new("TTL", null, Reads, KeyAlone),
        new("PTTL", null, Reads, KeyAlone),

        new("SET", Text, Creates, SetArguments),
        new("SETNX", Text, Creates, draw => [draw.Key(), draw.Value()]),
        new("SETEX", Text, Creates, draw => [draw.Key(), draw.Ttl(Second), draw.Value()]),
        new("INCR", Text, Creates, KeyAlone),
        new("GETDEL", Text, Changes, KeyAlone),
        new("GET", Text, Reads, KeyAlone),

        new("RPUSH", List, Creates, draw => [draw.Key(), .. draw.Several(() => [draw.Value()])]),
        new("LPUSH", List, Creates, draw => [draw.Key(), .. draw.Several(() => [draw.Value()])]),
        new("LPOP", List, Changes, KeyAlone),
        new("RPOP", List, Changes, KeyAlone),
        new("RPOPLPUSH", List, Changes, draw => [draw.Key(), draw.Key()]),
        new("LSET", List, Changes, draw => [draw.Key(), draw.Index(), draw.Value()]),
        new("LREM", List, Changes, draw => [draw.Key(), draw.Integer(-1, 1), draw.CommonValue()]),
        new("LTRIM", List, Changes, IndexRange),
        new("LRANGE", List, Reads, IndexRange),
        new("LLEN", List, Reads, KeyAlone),
        new("LINDEX", List, Reads, draw => [draw.Key(), draw.Index()]),
        new("LPOS", List, Reads, draw => [draw.Key(), draw.CommonValue()]),

        new("HSET", Hash, Creates, draw => [draw.Key(), .. draw.Several(() => [draw.Name(), draw.Value()])]),
        new("HMSET", Hash, Creates, draw => [draw.Key(), .. draw.Several(() => [draw.Name(), draw.Value()])]),
        new("HINCRBY", Hash, Changes, draw => [draw.Key(), draw.Name(), draw.Integer(-2, 5)]),
        new("HDEL", Hash, Changes, KeyAndNames),
        new("HGET", Hash, Reads, KeyAndName),
        new("HMGET", Hash, Reads, KeyAndNames),
        new("HEXISTS", Hash, Reads, KeyAndName),
        new("HLEN", Hash, Reads, KeyAlone),
        new("HGETALL", Hash, Reads, KeyAlone),

        new("SADD", Set, Creates, KeyAndNames),
        new("SREM", Set, Changes, KeyAndNames),
        new("SISMEMBER", Set, Reads, KeyAndName),
        new("SCARD", Set, Reads, KeyAlone),
        new("SMEMBERS", Set, Reads, KeyAlone),

        new("ZADD", Sorted, Creates, draw =>
            [draw.Key(), .. draw.Option("NX", "XX", "GT", "LT"), .. draw.Several(() => [draw.Score(), draw.Name()])]),
        new("ZINCRBY", Sorted, Creates, draw => [draw.Key(), draw.Score(), draw.Name()]),
        new("ZREM", Sorted, Changes, KeyAndNames),
        new("ZREMRANGEBYRANK", Sorted, Changes, IndexRange),
        new("ZREMRANGEBYSCORE", Sorted, Changes, ScoreRange),
        new("ZPOPMIN", Sorted, Changes, draw => [draw.Key(), .. draw.Option("1", "2")]),

        // elastickv looks at several keys one after the other, which only another client could tell.
        new("BZPOPMIN", Sorted, Changes, draw => [.. draw.IsPrivate ? draw.Keys() : [draw.Key()], BlockSeconds]),
        new("ZSCORE", Sorted, Reads, KeyAndName),
        new("ZCARD", Sorted, Reads, KeyAlone),
        new("ZCOUNT", Sorted, Reads, ScoreRange),
        new("ZRANGE", Sorted, Reads, draw => [.. IndexRange(draw), .. draw.Option("WITHSCORES", "REV")]),
        new("ZREVRANGE", Sorted, Reads, draw => [.. IndexRange(draw), .. draw.Option("WITHSCORES")]),
        new("ZRANGEBYSCORE", Sorted, Reads, draw => [.. ScoreRange(draw), .. Paging(draw)]),
        new("ZREVRANGEBYSCORE", Sorted, Reads, draw =>
            [draw.Key(), draw.Bound("+inf"), draw.Bound("-inf"), .. Paging(draw)]),

        new("XADD", Stream, Creates, draw => [draw.Key(), .. draw.Option("MAXLEN 2"), draw.NewId(), "v", draw.Value()]),
        new("XTRIM", Stream, Changes, draw => [draw.Key(), "MAXLEN", draw.Integer(0, 2)]),
        new("XLEN", Stream, Reads, KeyAlone),
        new("XRANGE", Stream, Reads, draw =>
            [draw.Key(), draw.IdBound("-"), draw.IdBound("+"), .. draw.Option("COUNT 1", "COUNT 2")]),
        new("XREVRANGE", Stream, Reads, draw =>
            [draw.Key(), draw.IdBound("+"), draw.IdBound("-"), .. draw.Option("COUNT 1", "COUNT 2")]),
        new("XREAD", Stream, Reads, draw => [.. BlockingRead, draw.Key(), draw.OldId()]),
    ];

    public static FrozenDictionary<string, CommandRule> ByName { get; } =
        Rules.ToFrozenDictionary(rule => rule.Name, StringComparer.Ordinal);

    /// <summary>The commands that elastickv takes between MULTI and EXEC.</summary>
    public static ImmutableArray<string> Transactional { get; } =
        ["SET", "GET", "DEL", "EXISTS", "INCR", "HSET", "HMSET", "RPUSH", "LRANGE", "ZINCRBY", "EXPIRE", "PEXPIRE"];

    /// <summary>The commands that elastickv's Lua scripts cannot call.</summary>
    public static ImmutableArray<string> Unscripted { get; } = ["EXPIRE", "TTL", "ZINCRBY", "BZPOPMIN", "XREAD"];

    public static string BlockSeconds => FormattableString.Invariant($"{ArgumentSource.BlockMilliseconds / 1000.0}");

    /// <summary>The arguments of a blocking XREAD that precede its key.</summary>
    public static string[] BlockingRead =>
        ["COUNT", "2", "BLOCK", FormattableString.Invariant($"{ArgumentSource.BlockMilliseconds}"), "STREAMS"];

    /// <summary>The command that reads all of a key of this type; TYPE if the type is not known.</summary>
    public static string[] ReadAll(string key, string? type) => type switch
    {
        Text => ["GET", key],
        List => ["LRANGE", key, "0", "-1"],
        Hash => ["HGETALL", key],
        Set => ["SMEMBERS", key],
        Sorted => ["ZRANGE", key, "0", "-1", "WITHSCORES"],
        Stream => ["XRANGE", key, "-", "+"],
        _ => ["TYPE", key],
    };

    /// <summary>Returns the length command for a key of this type, or an empty array if there is none.</summary>
    public static string[] ReadLength(string key, string type) => type switch
    {
        List => ["LLEN", key],
        Hash => ["HLEN", key],
        Set => ["SCARD", key],
        Sorted => ["ZCARD", key],
        Stream => ["XLEN", key],
        _ => [],
    };

    /// <summary>Returns commands that remove everything that one generated command can have added to a key.</summary>
    public static string[][] Drain(string key, string type) => type switch
    {
        List => [["LPOP", key], ["RPOP", key], ["LPOP", key]],
        Hash => [["HDEL", key, .. ArgumentSource.Names]],
        Set => [["SREM", key, .. ArgumentSource.Names]],
        Sorted => [["ZREM", key, .. ArgumentSource.Names]],
        Stream => [["XTRIM", key, "MAXLEN", "0"]],
        _ => [["GETDEL", key]],
    };

    /// <summary>
    /// Returns the name, such as <c>SET in MULTI</c>, by which a known issue excludes a command only inside
    /// transactions.
    /// </summary>
    public static string InMulti(string command) => $"{command} in MULTI";

    private static string[] KeyAlone(ArgumentSource draw) => [draw.Key()];

    private static string[] KeyAndName(ArgumentSource draw) => [draw.Key(), draw.Name()];

    private static string[] KeyAndNames(ArgumentSource draw) => [draw.Key(), .. draw.Several(() => [draw.Name()])];

    private static string[] IndexRange(ArgumentSource draw) =>
        [draw.Key(), draw.Pick("0", draw.Index()), draw.Pick("-1", draw.Index())];

    private static string[] ScoreRange(ArgumentSource draw) => [draw.Key(), draw.Bound("-inf"), draw.Bound("+inf")];

    private static string[] Paging(ArgumentSource draw) =>
        [.. draw.Option("WITHSCORES"), .. draw.Option("LIMIT 0 1", "LIMIT 1 2")];

    /// <summary>
    /// Generates SET arguments. NX with GET is used only on private keys, since Redis before 7.0 rejects it and
    /// elastickv differs.
    /// </summary>
    private static string[] SetArguments(ArgumentSource draw) =>
    [
        draw.Key(),
        draw.Value(),
        .. draw.IsPrivate
            ? draw.Option("NX", "XX", "GET", "XX GET", "NX GET")
            : draw.Option("NX", "XX", "GET", "XX GET"),
        .. draw.Option($"EX {draw.Ttl(Second)}", $"PX {draw.Ttl(1)}"),
    ];
}
