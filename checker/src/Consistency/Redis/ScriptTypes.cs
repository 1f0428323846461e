using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// Models <see cref="RedisDeviations.TypeCheckedOnce"/>. An elastickv script keeps one working copy per key and type,
/// and checks the type only when creating it, so a key can hold several types until the script ends. The model stores
/// the extra values as temporary entries labelled by type.
/// </summary>
/// <param name="earlier">The script's preceding commands that may have created a working copy.</param>
internal sealed class ScriptTypes(RedisCommand command, IEnumerable<RedisCommand> earlier)
{
    private const string Replaced = "replaced";

    /// <summary>The priority order that determines the visible type of a key with values of several types.</summary>
    private static readonly List<string> Precedence =
        [RedisEntry.Text, RedisEntry.List, RedisEntry.Hash, RedisEntry.Set, RedisEntry.SortedSet, RedisEntry.Stream];

    /// <summary>
    /// Returns a key's value from before a script changed its type, if that value may reappear; otherwise null.
    /// elastickv keeps the old value when the new type is a list, sorted set or stream.
    /// </summary>
    public static RedisEntry? FindSurvivor(Keyspace keyspace, string key) =>
        keyspace[key]?.Type is RedisEntry.List or RedisEntry.SortedSet or RedisEntry.Stream
            ? keyspace.GetAside(Replaced, key)
            : null;

    /// <summary>
    /// Returns the normal outcomes of <paramref name="run"/>, followed by those in which the key's type check is
    /// skipped.
    /// </summary>
    public IEnumerable<Outcome> Run(Keyspace before, string key, Func<Keyspace, IEnumerable<Outcome>> run)
    {
        var outcomes = run(before).ToList();
        var usual = outcomes.Select(outcome => outcome with { Keyspace = UpdateHiddenValues(outcome, key) });
        if (!outcomes[0].Reply.IsTypeError || command.Name == "SET" || command.Type is not { } type
            || before[key] is not { } other || other.Type == type || !WasUsed(key, type))
            return usual;
        return usual.Concat(run(before.With(key, before.GetAside(type, key))).SelectMany(
            outcome => Merge(outcome, key, type, other),
            (outcome, after) => outcome.Needing(RedisDeviations.TypeCheckedOnce) with { Keyspace = after }));
    }

    private bool WasUsed(string key, string type) =>
        earlier.Any(one => (one.Type == type || one.Name == "RENAME") && one.Keys.Contains(key));

    private IEnumerable<Keyspace> Merge(Outcome outcome, string key, string type, RedisEntry other)
    {
        var after = outcome.Keyspace.SetAside(type, key, null);
        if (after[key] is not { IsEmptied: false } copy)
        {
            yield return after.With(key, outcome.Emptied?.Key == key ? other with { Expiry = null } : other);
            yield break;
        }

        // The other value has a working copy only if an earlier command loaded it, which not every read does.
        var replaced = after.With(key, copy with { Expiry = other.Expiry }).SetAside(Replaced, key, other);
        yield return replaced;
        if (WasUsed(key, other.Type))
        {
            yield return Precedence.IndexOf(type) < Precedence.IndexOf(other.Type)
                ? replaced.SetAside(other.Type, key, other)
                : after.With(key, other).SetAside(type, key, copy);
        }
    }

    /// <summary>
    /// Updates a key's hidden values of other types after a command. Emptying the visible collection exposes the next
    /// hidden value. Deleting or overwriting the key drops them all.
    /// </summary>
    private Keyspace UpdateHiddenValues(Outcome outcome, string key)
    {
        var after = outcome.Keyspace;
        if (outcome.Emptied?.Key == key)
        {
            return Precedence.Select(type => after.GetAside(type, key))
                .FirstOrDefault(one => one is not null) is { } next
                ? after.With(key, next with { Expiry = null }).SetAside(next.Type, key, null)
                : after;
        }

        return after[key] is null || (command.Name is "SET" or "SETEX" or "RENAME" && outcome.Reply == RedisReply.Ok)
            ? Precedence.Append(Replaced).Aggregate(after, (keyspace, label) => keyspace.SetAside(label, key, null))
            : after;
    }
}
