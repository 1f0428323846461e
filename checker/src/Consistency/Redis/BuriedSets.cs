using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// <see cref="RedisDeviations.SetOutlivesSetex"/>. SETEX of elastickv writes its string and leaves the rows of a sorted
/// set, which some commands look for first. Once they change the key, it holds a mix of both until it is deleted.
/// </summary>
internal static class BuriedSets
{
    private static readonly RedisEntry Mix = new(RedisEntry.Mixed, RedisReply.Of(["a string and a sorted set"]).Value);

    /// <summary>How a command on a mixed key ends; null if it has no such key.</summary>
    public static Outcome? RunOnMix(RedisCall call, RedisCommand command, Keyspace before)
    {
        if (!command.Keys.Any(key => before[key]?.Type == RedisEntry.Mixed))
            return null;
        var entry = command.Name == "DEL" && !call.IsTransaction ? null : Mix;
        var after = command.IsReadOnly ? before : command.Keys.Aggregate(before, (all, key) => all.With(key, entry));
        return new Outcome(after, RedisReply.Nil with { Shape = ReplyShape.Any });
    }

    /// <summary>A set stays buried as long as its key holds a string.</summary>
    public static Outcome Keep(RedisCommand command, Keyspace before, Outcome outcome)
    {
        foreach (var key in command.Keys)
        {
            if (before[key]?.Buried is { } set && outcome.Keyspace[key] is { Type: RedisEntry.Text } text)
                outcome = outcome with { Keyspace = outcome.Keyspace.With(key, text with { Buried = set }) };
        }

        return outcome;
    }

    /// <summary>How else a command may end that buries a set or meets one.</summary>
    /// <param name="call">Its operation.</param>
    /// <param name="command">The command.</param>
    /// <param name="before">The contents.</param>
    /// <param name="right">How it ends in Redis.</param>
    /// <param name="run">All ways in which it ends on other contents.</param>
    public static IEnumerable<Outcome> FindOutcomes(
        RedisCall call, RedisCommand command, Keyspace before, Outcome right, Func<Keyspace, IEnumerable<Outcome>> run)
    {
        if (command.Keys is not [var key, ..] || before[key] is not { } entry)
            return [];
        if (command.Name == "SETEX" && !call.IsTransaction && entry.Type == RedisEntry.SortedSet
            && !right.Reply.IsError)
        {
            var text = right.Keyspace[key]! with { Buried = entry with { Expiry = null } };
            return [new Outcome(right.Keyspace.With(key, text), right.Reply).Needing(RedisDeviations.SetOutlivesSetex)];
        }

        if (entry.Buried is not { } set)
            return [];
        if (right.Keyspace[key] is null && (call.IsTransaction || command.Name == "RENAME"))
            return [right with { Keyspace = right.Keyspace.With(key, Mix) }];
        if (command.Type != RedisEntry.SortedSet || !(call.IsTransaction || LooksForSetFirst(command)))
            return [];
        return run(before.With(key, set)).Select(seen => seen with
        {
            Keyspace = seen.Keyspace.With(key, !call.IsTransaction && seen.Keyspace[key] == set ? entry : Mix),
            Emptied = null,
        });
    }

    private static bool LooksForSetFirst(RedisCommand command) => command.Name
        is "ZCOUNT" or "ZSCORE" or "ZRANGEBYSCORE" or "ZREVRANGE" or "ZREVRANGEBYSCORE" or "ZREMRANGEBYSCORE"
        or "ZPOPMIN" or "BZPOPMIN";
}
