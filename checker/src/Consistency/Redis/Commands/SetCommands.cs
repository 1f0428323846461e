using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>The Redis set commands. An entry stores the members in ordinal order.</summary>
internal static class SetCommands
{
    public static CommandSpec[] All { get; } =
    [
        new("SADD", -3, call => Change(call, members => members.Union(call.Words.Skip(2)))),
        new("SREM", -3, call => Change(call, members => members.Except(call.Words.Skip(2)))),
        CommandSpec.Read("SISMEMBER", 3, call => Load(call).Contains(call.Words[2]) ? 1 : 0),
        CommandSpec.Read("SCARD", 2, call => Load(call).Count),
        CommandSpec.Read("SMEMBERS", 2, call => RedisReply.Of(Load(call), ReplyShape.Unordered)),
    ];

    private static List<string> Load(Execution call) => call.Load(call.Key, RedisEntry.Set);

    private static RedisReply Change(Execution call, Func<List<string>, IEnumerable<string>> change)
    {
        var before = Load(call);
        var after = change(before).Order(StringComparer.Ordinal).ToList();
        call.Store(call.Key, RedisEntry.Set, after);
        return Math.Abs(after.Count - before.Count);
    }
}
