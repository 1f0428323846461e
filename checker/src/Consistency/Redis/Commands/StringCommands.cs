using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>The Redis string commands. An entry stores the value as its only item.</summary>
internal static class StringCommands
{
    public static CommandSpec[] All { get; } =
    [
        CommandSpec.Read("GET", 2, call => RedisReply.Of(Get(call))),
        new("SET", -3, Set)
        {
            Options = ["NX", "XX", "GET", "EX", "PX", "KEEPTTL"],
            Covers = CommandSpec.Without(3, "EXAT", "PXAT", "IFEQ", "IFNE", "IFDEQ", "IFDNE"),
        },
        new("SETNX", 3, SetIfMissing),
        new("SETEX", 4, SetWithTtl),
        new("GETDEL", 2, GetAndDelete),
        new("INCR", 2, Increment),
    ];

    /// <summary>Adds to the integer that a text holds; a missing text counts as 0.</summary>
    public static long Add(string? text, long increment)
    {
        var sum =
            (Int128)(RedisNumbers.ParseInteger(text ?? "0") ?? throw RedisErrorException.NotAnInteger()) + increment;
        return sum > long.MaxValue || sum < long.MinValue
            ? throw new RedisErrorException("ERR increment or decrement would overflow")
            : (long)sum;
    }

    private static string? Get(Execution call) => call.Find(call.Key, RedisEntry.Text)?.Items[0].Text;

    private static void Put(Execution call, string value, TimeRange? expiry) =>
        call.Put(call.Key, new RedisEntry(RedisEntry.Text, RedisReply.Of([value]).Value, expiry));

    private static RedisReply Set(Execution call)
    {
        var options = new HashSet<string>(StringComparer.Ordinal);
        var ttlAt = 0;
        for (var i = 3; i < call.Words.Length; i++)
        {
            options.Add(call.Option(i));
            if (call.Option(i) is "EX" or "PX" && i + 1 < call.Words.Length)
                ttlAt = ++i;
            else if (call.Option(i) is not ("NX" or "XX" or "GET" or "KEEPTTL"))
                throw RedisErrorException.Syntax();
        }

        if (options.IsSupersetOf(["NX", "XX"]) || options.Count(option => option is "EX" or "PX" or "KEEPTTL") > 1)
            throw RedisErrorException.Syntax();
        var old = call.Keyspace[call.Key];
        var expiry = options.Contains("KEEPTTL") ? old?.Expiry : null;
        if (ttlAt > 0)
            expiry =
                call.Now.Add(call.Ttl(ttlAt, options.Contains("EX") ? KeyCommands.Second : 1, mustBePositive: true));
        var isAllowed = !options.Contains(old is null ? "XX" : "NX");
        var reply = options.Contains("GET") ? RedisReply.Of(Get(call)) : isAllowed ? RedisReply.Ok : RedisReply.Nil;
        if (isAllowed)
            Put(call, call.Words[2], expiry);
        return reply;
    }

    private static RedisReply SetIfMissing(Execution call)
    {
        if (call.Keyspace[call.Key] is not null)
            return 0;
        Put(call, call.Words[2], expiry: null);
        return 1;
    }

    private static RedisReply SetWithTtl(Execution call)
    {
        Put(call, call.Words[3], call.Now.Add(call.Ttl(2, KeyCommands.Second, mustBePositive: true)));
        return RedisReply.Ok;
    }

    private static RedisReply GetAndDelete(Execution call)
    {
        var old = Get(call);
        call.Put(call.Key, null);
        return RedisReply.Of(old);
    }

    private static RedisReply Increment(Execution call)
    {
        var sum = Add(Get(call), 1);
        call.Store(call.Key, RedisEntry.Text, [RedisNumbers.Format(sum)]);
        return sum;
    }
}
