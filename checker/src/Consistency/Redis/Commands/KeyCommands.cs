using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

internal static class KeyCommands
{
    public const long Second = 1000;

    public static CommandSpec[] All { get; } =
    [
        new("DEL", -2, Delete) { Keys = 1.. },
        CommandSpec.Read("EXISTS", -2, call => call.Words.Skip(1).Count(key => call.Keyspace[key] is not null)) with
        {
            Keys = 1..,
        },
        CommandSpec.Read("TYPE", 2, call => RedisReply.Of(call.Keyspace[call.Key]?.Type ?? "none")),
        new("RENAME", 3, Rename) { Keys = 1..3 },
        Expire("EXPIRE", Second),
        Expire("PEXPIRE", 1),
        CommandSpec.Read("TTL", 2, call => TimeToLive(call, Second)),
        CommandSpec.Read("PTTL", 2, call => TimeToLive(call, 1)),
        new("FLUSHDB", -1, Flush) { Keys = ..0 },
        new("FLUSHALL", -1, Flush) { Keys = ..0 },
    ];

    /// <summary>
    /// Defines an EXPIRE-style command. GT and LT are unsupported, because a history does not give exact deadlines.
    /// </summary>
    private static CommandSpec Expire(string name, long unit) => new(name, -3, call => SetExpiry(call, unit))
    {
        Options = ["NX", "XX"],
        Covers = CommandSpec.Without(3, "GT", "LT"),
    };

    private static RedisReply Delete(Execution call)
    {
        var found = call.Words.Skip(1).Distinct().Where(key => call.Keyspace[key] is not null).ToList();
        found.ForEach(key => call.Put(key, null));
        return found.Count;
    }

    private static RedisReply Rename(Execution call)
    {
        var entry = call.Keyspace[call.Key] ?? throw RedisErrorException.NoSuchKey();
        call.Put(call.Key, null);
        call.Put(call.Words[2], entry);
        return RedisReply.Ok;
    }

    private static RedisReply SetExpiry(Execution call, long unit)
    {
        var condition = Enumerable.Range(3, call.Words.Length - 3).Select(call.Option).Distinct().ToList();
        if (condition is not ([] or ["NX"] or ["XX"]))
            throw RedisErrorException.Syntax();
        var ttl = call.Ttl(2, unit, mustBePositive: false);
        if (call.Keyspace[call.Key] is not { } entry || condition.Contains(entry.Expiry is null ? "XX" : "NX"))
            return 0;
        call.Put(call.Key, ttl > 0 ? entry with { Expiry = call.Now.Add(ttl) } : null);
        return 1;
    }

    private static RedisReply TimeToLive(Execution call, long unit)
    {
        if (call.Keyspace[call.Key] is not { } entry)
            return -2;
        if (entry.Expiry is not { } expiry)
            return -1;

        // One unit either way allows for any rounding.
        var least = Math.Max(0, ((expiry.Earliest - call.Now.Latest) / unit) - 1);
        var most = ((expiry.Latest - call.Now.Earliest) / unit) + 1;
        return new RedisReply(OperationValue.Of(least, most), ReplyShape.Between);
    }

    private static RedisReply Flush(Execution call)
    {
        if (call.Words.Length > 2 || (call.Words.Length == 2 && call.Option(1) is not ("SYNC" or "ASYNC")))
            throw RedisErrorException.Syntax();
        call.Keyspace = Keyspace.Empty;
        return RedisReply.Ok;
    }
}
