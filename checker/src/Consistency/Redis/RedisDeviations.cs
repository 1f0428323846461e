using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>The ways in which elastickv is known to depart from Redis, each with its exact reply and effect.</summary>
internal static class RedisDeviations
{
    public static readonly Deviation TypeCheckedOnce = new(
        "a script gets WRONGTYPE only once",
        "A script that has used a key as one type goes on doing so, although the key holds another.");

    public static readonly Deviation OldDeadlineReturns = new(
        "a script gives a new key an expired deadline",
        "A key that a script creates over an expired one gets the old deadline, once the script looks it up.");

    public static readonly Deviation OldMembersReturn = new(
        "a script brings back the members of a sorted set",
        "A sorted set that a script creates has the members of the deleted or expired one before it.");

    public static readonly Deviation EmptiedListRemains =
        new("an emptied list is not deleted", "A list still exists after its last element was removed.");

    private static readonly Deviation ElementLost = new(
        "RPOPLPUSH in a script loses the element", "RPOPLPUSH pops although its target is no list.");

    private static readonly Deviation RenameDeletes =
        new("RENAME of a key to itself", "Renaming a key to itself deletes it.");

    private static readonly Deviation OldValueHidden =
        new("SET NX GET returns the wrong reply", "SET with NX and GET answers nil for a key that exists.");

    private static readonly Deviation FieldWraps = new("HINCRBY is not rejected", "HINCRBY wraps around.");

    private static readonly Deviation CounterWraps = new("INCR in a script wraps around", "INCR wraps around.");

    /// <summary>Checks whether a generated mismatch name collides with the name of a known deviation.</summary>
    public static bool IsReserved(string variant) => variant == OldValueHidden.Variant || variant == FieldWraps.Variant;

    /// <summary>Returns the command's outcome under a known elastickv deviation, or null if none applies.</summary>
    /// <param name="right">The outcome in real Redis.</param>
    public static Outcome? Find(RedisCall call, RedisCommand command, Keyspace before, Outcome right)
    {
        var (keys, isScript) = (command.Keys, call.Call.Function == RedisHistory.Script);
        var entry = keys.IsEmpty ? null : before[keys[0]];
        return (command.Name, right.Reply.IsError) switch
        {
            ("FLUSHDB" or "FLUSHALL", false) => KeepStreams(command, before),
            ("DEL", false) when !call.IsTransaction =>
                CountTwice(command, right, keys.Count(key => before[key] is not null)),
            _ when entry is null => null,
            ("HDEL" or "SREM", false) when !call.IsTransaction => RemoveTwice(command, entry, right),
            ("HLEN" or "SCARD", false) when entry.Miscount > 0 => right with
            {
                Reply = new RedisReply(OperationValue.Of(StoredLength(entry), right.Reply.Value), ReplyShape.Between),
            },
            ("EXPIRE" or "PEXPIRE", false) when entry.Miscount > 0 && StoredLength(entry) == 0 =>
                new Outcome(before, 0),
            ("LTRIM", false) when !call.IsTransaction => DropTtl(right, keys[0], "LTRIM"),
            ("RPOPLPUSH", false) when keys[0] == keys[1] && entry.Items.Count == 1 =>
                DropTtl(right, keys[0], "RPOPLPUSH of the only element onto its own list"),
            ("RENAME", false) when keys[0] == keys[1] =>
                new Outcome(before.With(keys[0], null), right.Reply).Needing(RenameDeletes),
            ("SET", _) when command.Form.StartsWith("SET NX GET", StringComparison.Ordinal)
                && (right.Reply.IsTypeError || !right.Reply.IsError) =>
                new Outcome(before, RedisReply.Nil).Needing(OldValueHidden),
            ("HINCRBY", true) => WrapField(command, before, call.Time),
            ("INCR", true) when isScript && entry.Type == RedisEntry.Text
                && RedisNumbers.ParseInteger(entry.Items[0].Text!) == long.MaxValue =>
                Run(before, call.Time, "SET", keys[0], RedisNumbers.Format(long.MinValue), "KEEPTTL")
                    .Needing(CounterWraps) with
                { Reply = long.MinValue },
            ("RPOPLPUSH", true) when isScript && entry.Type == RedisEntry.List =>
                Run(before, call.Time, "RPOP", keys[0]).Needing(ElementLost) with { Reply = right.Reply },
            _ => null,
        };
    }

    private static Outcome Run(Keyspace before, TimeRange now, params string[] words) =>
        new RedisCommand([.. words]).Execute(before, now);

    /// <summary>
    /// Returns the smallest length that elastickv may have recorded for a miscounted collection. Rewriting the
    /// collection corrects it.
    /// </summary>
    private static long StoredLength(RedisEntry entry) =>
        Math.Max(0, (entry.Items.Count / (entry.Type == RedisEntry.Hash ? 2 : 1)) - entry.Miscount);

    private static Outcome? DropTtl(Outcome right, string key, string what) =>
        right.Keyspace[key] is { Expiry: not null } list
            ? new Outcome(right.Keyspace.With(key, list with { Expiry = null }), right.Reply)
                .Needing(new Deviation($"{what} drops the TTL", "A list loses its TTL."))
            : null;

    private static Outcome KeepStreams(RedisCommand command, Keyspace before)
    {
        var streams = before.Keys.Where(key => before[key]!.Type == RedisEntry.Stream)
            .Aggregate(Keyspace.Empty, (kept, key) => kept.With(key, before[key]));
        return new Outcome(streams, RedisReply.Ok)
            .Needing(new Deviation($"{command.Name} leaves keys", "A flush leaves the streams."));
    }

    private static Outcome? CountTwice(RedisCommand command, Outcome right, long count) =>
        count == right.Reply.Value.Integer
            ? null
            : (right with { Reply = count })
                .Needing(new Deviation($"{command.Name} with a repeated name", "A repeated name is counted again."));

    private static Outcome? RemoveTwice(RedisCommand command, RedisEntry old, Outcome right)
    {
        var names = old.Items.Items!.Value.Where((_, at) => old.Type == RedisEntry.Set || at % 2 == 0)
            .Select(name => name.Text)
            .ToHashSet(StringComparer.Ordinal);
        var (key, count) = (command.Keys[0], command.Words.Skip(2).Count(names.Contains));
        var left = (right.Keyspace[key] ?? right.Emptied!.Value.Entry) with
        {
            Miscount = old.Miscount + count - right.Reply.Value.Integer!.Value,
        };
        return CountTwice(command, new Outcome(right.Keyspace.With(key, left), right.Reply), count);
    }

    private static Outcome? WrapField(RedisCommand command, Keyspace before, TimeRange now)
    {
        var (key, field) = (command.Words[1], command.Words[2]);
        var old = RedisNumbers.ParseInteger(Run(before, now, "HGET", key, field).Reply.Value.Text ?? "");
        return unchecked(old + RedisNumbers.ParseInteger(command.Words[3])) is { } sum
            ? Run(before, now, "HSET", key, field, RedisNumbers.Format(sum)).Needing(FieldWraps) with { Reply = sum }
            : null;
    }
}
