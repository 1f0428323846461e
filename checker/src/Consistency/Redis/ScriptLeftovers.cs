using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>
/// Models <see cref="RedisDeviations.OldDeadlineReturns"/> and <see cref="RedisDeviations.OldMembersReturn"/>. An
/// elastickv script loads a key's deadline and members lazily from the pre-script state, so a recreated key can inherit
/// its predecessor's.
/// </summary>
/// <param name="earlier">The script's preceding commands.</param>
internal sealed class ScriptLeftovers(RedisCommand command, IEnumerable<RedisCommand> earlier, RedisCall call)
{
    /// <summary>
    /// The label under which the model keeps the contents that a sorted set had before the script began.
    /// </summary>
    public const string Stored = "stored";

    private const string Deadline = "deadline";

    /// <summary>
    /// Returns the entry of a key that a script recreated, with the old key's expired TTL applied. Null if the key
    /// inherited no TTL.
    /// </summary>
    public static RedisEntry? FindExpired(Keyspace after, string key, RedisCall script) =>
        after.GetAside(Deadline, key) is { } old && after[key] is { Expiry: null } entry
        && !ResetsDeadline(script.Commands, key)
            ? entry with { Expiry = old.Expiry }
            : null;

    /// <summary>
    /// Returns the command's alternative outcomes if a recreated key inherits its old deadline or members.
    /// </summary>
    public IEnumerable<Outcome> FindOutcomes(Keyspace view)
    {
        var keys = command.Keys.Distinct(StringComparer.Ordinal).ToList();
        if (keys.FindAll(key => HasOldDeadline(view, key)) is [_, ..] missed)
            yield return RunWithout(view, missed).Needing(RedisDeviations.OldDeadlineReturns);
        if (keys is [var first, ..] && AddOldMembers(view, first) is { } merged)
            yield return command.Execute(merged, call.Time).Needing(RedisDeviations.OldMembersReturn);
    }

    private static bool ResetsDeadline(IEnumerable<RedisCommand> commands, string key) =>
        commands.Any(one => one.Name is "SET" or "SETEX" && one.Keys.Contains(key));

    /// <summary>
    /// Checks whether a scripted command would see a recreated key's old, expired TTL. Commands for the key's own data
    /// type, except SETNX, use the script's working copy and do not.
    /// </summary>
    private bool HasOldDeadline(Keyspace view, string key) =>
        view.GetAside(CommandStep.Expired, key) is not null
        && view[key] is { Expiry: null } entry
        && (command.Type != entry.Type || command.Name == "SETNX")
        && !ResetsDeadline(earlier, key);

    private Outcome RunWithout(Keyspace view, List<string> keys)
    {
        var outcome = command.Execute(keys.Aggregate(view, (rest, key) => rest.With(key, null)), call.Time);
        var after = outcome.Keyspace;
        foreach (var key in keys)
        {
            var copy = view[key]!;
            after = after[key] is null ? after.With(key, copy) : after.SetAside(copy.Type, key, copy);
            after = after.SetAside(Deadline, key, view.GetAside(CommandStep.Expired, key));
        }

        return outcome with { Keyspace = after };
    }

    private Keyspace? AddOldMembers(Keyspace view, string key)
    {
        if (view.GetAside(Stored, key) is not { } old || view[key]?.Type != RedisEntry.SortedSet
            || (command.Type != RedisEntry.SortedSet && command.Name != "RENAME"))
            return null;
        var wasGone = view.GetAside(CommandStep.Expired, key) is not null
            || earlier.Any(one => one.Keys.Contains(key) && Deletes(one));
        if (!wasGone)
            return null;
        var pairs = old.Items.Items!.Value.Chunk(2).SelectMany(pair => new[] { pair[1].Text!, pair[0].Text! });
        var add = new RedisCommand(["ZADD", key, "NX", .. pairs]);
        return add.Execute(view.SetAside(Stored, key, null), call.Time).Keyspace;

        static bool Deletes(RedisCommand one) => one.Name is "DEL" or "RENAME"
            || (one.Name is "EXPIRE" or "PEXPIRE" && RedisNumbers.ParseInteger(one.Words[2]) <= 0);
    }
}
