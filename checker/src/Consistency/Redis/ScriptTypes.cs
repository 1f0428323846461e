using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// <see cref="RedisDeviations.TypeCheckedOnce"/>. A script of elastickv keeps a working copy of a key for each type
/// that it has used it as, and checks the type only when it makes that copy. So a key can have values of several types
/// until the script ends. Here one of them is the key's entry, and the others are set aside under their types.
/// </summary>
/// <param name="command">A command of a script.</param>
/// <param name="earlier">The commands before it.</param>
internal sealed class ScriptTypes(RedisCommand command, IEnumerable<RedisCommand> earlier)
{
    private const string Replaced = "replaced";

    /// <summary>A key with several values has the first of their types.</summary>
    private static readonly List<string> Precedence =
        [RedisEntry.Text, RedisEntry.List, RedisEntry.Hash, RedisEntry.Set, RedisEntry.SortedSet, RedisEntry.Stream];

    /// <summary>
    /// The older value that a key may have again after the script. Additions to a list, sorted set or stream are stored
    /// without deleting it.
    /// </summary>
    public static RedisEntry? FindSurvivor(Keyspace keyspace, string key) =>
        keyspace[key]?.Type is RedisEntry.List or RedisEntry.SortedSet or RedisEntry.Stream
            ? keyspace.GetAside(Replaced, key)
            : null;

    /// <summary>The outcomes of <paramref name="run"/>, and then those without a check of the key's type.</summary>
    public IEnumerable<Outcome> Run(Keyspace before, string key, Func<Keyspace, IEnumerable<Outcome>> run)
    {
        var outcomes = run(before).ToList();
        var usual = outcomes.Select(outcome => outcome with { Keyspace = Settle(outcome, key) });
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

    /// <summary>Emptying a value uncovers the next one. Deleting or overwriting the key drops them all.</summary>
    private Keyspace Settle(Outcome outcome, string key)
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
