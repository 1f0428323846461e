using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>The Redis hash commands. An entry stores alternating fields and values, sorted by field.</summary>
internal static class HashCommands
{
    public static CommandSpec[] All { get; } =
    [
        new("HSET", -4, call => Set(call)),
        new("HMSET", -4, SetAndAcknowledge),
        new("HDEL", -3, Delete),
        new("HINCRBY", 4, Increment),
        CommandSpec.Read("HGET", 3, call => RedisReply.Of(Load(call).GetValueOrDefault(call.Words[2]))),
        CommandSpec.Read("HMGET", -3, GetMany),
        CommandSpec.Read("HEXISTS", 3, call => Load(call).ContainsKey(call.Words[2]) ? 1 : 0),
        CommandSpec.Read("HLEN", 2, call => Load(call).Count),
        CommandSpec.Read("HGETALL", 2, call =>
            RedisReply.Of(call.Load(call.Key, RedisEntry.Hash), ReplyShape.UnorderedPairs)),
    ];

    private static Dictionary<string, string> Load(Execution call) =>
        call.Load(call.Key, RedisEntry.Hash).Chunk(2).ToDictionary(pair => pair[0], pair => pair[1]);

    private static void Store(Execution call, Dictionary<string, string> fields) => call.Store(
        call.Key,
        RedisEntry.Hash,
        fields.OrderBy(field => field.Key, StringComparer.Ordinal).SelectMany(field =>
            new[] { field.Key, field.Value }));

    private static RedisReply GetMany(Execution call)
    {
        var fields = Load(call);
        return RedisReply.Of(call.Words.Skip(2).Select(name => fields.GetValueOrDefault(name)));
    }

    private static long Set(Execution call)
    {
        if (call.Words.Length % 2 != 0)
            throw new RedisErrorException("ERR wrong number of arguments");
        var fields = Load(call);
        var before = fields.Count;
        foreach (var pair in call.Words.Skip(2).Chunk(2))
            fields[pair[0]] = pair[1];
        Store(call, fields);
        return fields.Count - before;
    }

    private static RedisReply SetAndAcknowledge(Execution call)
    {
        Set(call);
        return RedisReply.Ok;
    }

    private static RedisReply Delete(Execution call)
    {
        var fields = Load(call);
        var removed = call.Words.Skip(2).Count(name => fields.Remove(name));
        Store(call, fields);
        return removed;
    }

    private static RedisReply Increment(Execution call)
    {
        var increment = call.Integer(3);
        var fields = Load(call);
        var sum = StringCommands.Add(fields.GetValueOrDefault(call.Words[2]), increment);
        fields[call.Words[2]] = RedisNumbers.Format(sum);
        Store(call, fields);
        return sum;
    }
}
