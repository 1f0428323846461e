using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// Checks that an acknowledged Redis request stored the elements that it sent, regardless of prior state or races.
/// </summary>
internal static class SentValues
{
    /// <summary>
    /// The commands whose result on an absent key is a lower bound: they must store those elements whatever the key
    /// held before.
    /// </summary>
    private static readonly string[] Independent =
    [
        "SET", "SETEX", "EXPIRE", "PEXPIRE", "LPUSH", "RPUSH", "LPOP", "RPOP", "LREM", "XADD", "XTRIM",
        "HSET", "HMSET", "HDEL", "HINCRBY", "SADD", "SREM", "ZADD", "ZREM", "ZINCRBY",
    ];

    /// <summary>Returns the first element that the request sent and no stored value contains, or null.</summary>
    public static string? FindMissing(RedisCall call, string key, IEnumerable<StoredValue> stored)
    {
        var steps = call.Steps.RemoveAll(step => !step.Command.Keys.Contains(key));

        // After a WRONGTYPE, a script of elastickv accepts writes of that type, and commits only one of the types.
        var writesAfterError = !steps.SkipWhile(step => RedisReply.ErrorOf(step.Reply) is null).All(ChangesNothing);
        if (!call.Call.IsOk || (writesAfterError && call.Call.Function == RedisHistory.Script))
            return null;
        steps = steps.RemoveAll(ChangesNothing);
        var sent = steps.Aggregate(Keyspace.Empty, Apply)[key];

        // An increment or a conditional ZADD decides only that its member exists.
        var width = steps.Any(
            step => step.Command is { Name: "HINCRBY" or "ZINCRBY" } or { Name: "ZADD", Form: not "ZADD" }) ? 1 : 2;
        var held = stored.Where(value => value.Entry.Type == sent?.Type)
            .SelectMany(value => ListElements(value.Entry, width).Concat(value.Strays));
        return sent is null ? null : ListElements(sent, width).Except(held, StringComparer.Ordinal).FirstOrDefault();

        Keyspace Apply(Keyspace before, RedisStep step) => step.Command.Form.Split(' ') switch
        {
            ["SET" or "SETNX", ..] when step.Reply.Text == "OK" || step.Reply.Integer == 1 =>
                before.With(key, new RedisEntry(RedisEntry.Text, RedisReply.Of([step.Command.Words[2]]).Value)),
            ["SET", "NX" or "XX", ..] => Keyspace.Empty,
            var form =>
                Independent.Contains(form[0]) ? step.Command.Execute(before, call.Time).Keyspace : Keyspace.Empty,
        };
    }

    /// <summary>
    /// Checks that a string has the expiry that was sent. A request without a TTL may only preserve an existing one.
    /// </summary>
    /// <param name="others">The prior state of the request's keys.</param>
    public static bool HasRightDeadline(RedisCall call, string key, StoredKey stored, IEnumerable<StoredKey> others)
    {
        var writes = call.Steps.RemoveAll(step => step.Command.IsReadOnly);
        if (call.Call.IsOk
            && writes.RemoveAll(step => !step.Command.Keys.Contains(key)) is [.., { Reply.Text: "OK" } last]
            && last.Command.Execute(Keyspace.Empty, call.Time).Keyspace[key]?.Expiry is { } sent)
        {
            return stored.Values.Zip(stored.Deadlines).All(one => one.First.Entry.Type != RedisEntry.Text
                || (one.Second?.Earliest <= sent.Latest && sent.Earliest <= one.Second?.Latest));
        }

        return writes.Any(NamesLifetime) || stored.Deadlines.TrueForAll(deadline => deadline is null
            || others.Any(old => old.Deadlines.Contains(deadline) || old.IndexedDeadline == deadline));
    }

    /// <summary>Checks whether a command only reads, or was refused.</summary>
    private static bool ChangesNothing(RedisStep step) =>
        step.Command.IsReadOnly || RedisReply.ErrorOf(step.Reply) is not null
        || step is { Command.Name: "SETNX", Reply.Integer: 0 }
        || (step is { Command.Name: "SET", Reply.IsNil: true } && !step.Command.Form.Split(' ').Contains("GET"));

    private static bool NamesLifetime(RedisStep step) =>
        step.Command is { Name: "SETEX" or "EXPIRE" or "PEXPIRE" } or { Name: "SET", Form: not "SET" };

    private static IEnumerable<string> ListElements(RedisEntry entry, int width) => entry.Type switch
    {
        RedisEntry.Hash or RedisEntry.SortedSet =>
            StoredKey.TextsIn(entry.Items).Chunk(2).Select(pair => string.Join(' ', pair.Take(width))),
        RedisEntry.Stream => entry.Items.Items!.Value.Skip(1).Select(item => item.ToString()),
        _ => StoredKey.TextsIn(entry.Items),
    };
}
