namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>Splits a history into groups of calls that share no key with any other group.</summary>
internal sealed class RedisGroups
{
    private const string AllKeys = "*";

    private readonly Dictionary<string, string> _parents = new(StringComparer.Ordinal);

    /// <summary>
    /// Groups calls that are connected through shared keys, counting the operation's own key. A call that can reach
    /// every key merges all groups.
    /// </summary>
    public static IEnumerable<IGrouping<string, RedisCall>> Split(List<RedisCall> calls)
    {
        if (calls.Exists(ReachesAllKeys))
            return calls.GroupBy(_ => AllKeys, StringComparer.Ordinal);

        var groups = new RedisGroups();
        foreach (var names in calls.Select(NamesOf))
        {
            foreach (var name in names.Skip(1))
                groups.Join(names[0], name);
        }

        return calls.GroupBy(call =>
            NamesOf(call) is [var first, ..] ? groups.Root(first) : AllKeys, StringComparer.Ordinal);
    }

    private static bool ReachesAllKeys(RedisCall call) => call.Matters
        && (call.IsMalformed ? call.Call.Key is null : call.Commands.Any(one => one.IsFlush || one.HasUnknownReach));

    private static List<string> NamesOf(RedisCall call) =>
        [.. call.Commands.SelectMany(command => command.Keys).Prepend(call.Call.Key).OfType<string>()];

    private void Join(string first, string other)
    {
        var (root, otherRoot) = (Root(first), Root(other));
        if (root != otherRoot)
            _parents[otherRoot] = root;
    }

    private string Root(string name)
    {
        var root = name;
        while (_parents.TryGetValue(root, out var parent))
            root = parent;
        if (root != name)
            _parents[name] = root;
        return root;
    }
}
