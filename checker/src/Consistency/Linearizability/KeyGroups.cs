using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>
/// Assigns calls to groups that can be checked independently: one per key, or one per connected set of keys if calls
/// span several.
/// </summary>
internal sealed class KeyGroups
{
    private readonly int[]? _groupOf;
    private readonly string?[] _names;

    private KeyGroups(int[]? groupOf, string?[] names)
    {
        _groupOf = groupOf;
        _names = names;
    }

    public int Count => _names.Length;

    public static KeyGroups ByKey(CallTable table) => new(null, [null, .. Enumerable.Range(0, table.Keys.Count).Select(key => table.Keys[key])]);

    /// <summary>
    /// Groups keys that multi-register operations access together. Calls under different Jepsen independent keys share
    /// no registers.
    /// </summary>
    /// <param name="accepts">Whether the model supports a call. Unsupported calls count as keyless.</param>
    public static KeyGroups ByKeysInValues(CallTable table, Func<Call, bool>? accepts = null)
    {
        var keys = new Dictionary<(string? Scope, OperationValue Name), int>();
        var parents = new List<int>();
        var firstKey = new int[table.Count];
        for (var i = 0; i < table.Count; i++)
            firstKey[i] = accepts?.Invoke(table[i]) == false ? -1 : Join(table[i], keys, parents);
        var numbers = new Dictionary<int, int>();
        var groupOf = Array.ConvertAll(firstKey, key => key < 0 ? 0 : Number(numbers, Root(parents, key)));
        var names = new string?[numbers.Count + 1];
        foreach (var group in keys.GroupBy(entry => Root(parents, entry.Value)))
        {
            if (numbers.TryGetValue(group.Key, out var number))
                names[number] = string.Join(
                    ", ",
                    group.Select(entry => Name(table.Keys.Count > 1 ? entry.Key.Scope : null, entry.Key.Name))
                        .Order(StringComparer.Ordinal));
        }

        return new KeyGroups(groupOf, names);
    }

    public int GroupOf(in CallRow row, int id) => _groupOf is null ? row.Key + 1 : _groupOf[id];

    /// <summary>Returns a group's comma-separated keys, or null for the group of keyless calls.</summary>
    public string? NameOf(int group) => _names[group];

    /// <summary>Merges a call's keys in the union-find forest. Returns one of them, or -1 if it has none.</summary>
    private static int Join(in Call call, Dictionary<(string?, OperationValue), int> keys, List<int> parents)
    {
        var first = -1;
        for (var i = 0; i < call.Value.Count; i++)
        {
            if (!RegisterStep.IsStep(call, i))
                continue;
            var name = (Scope: call.Key, RegisterStep.Of(call, i).Key);
            if (!keys.TryGetValue(name, out var key))
            {
                keys.Add(name, key = parents.Count);
                parents.Add(key);
            }

            if (first >= 0)
                parents[Root(parents, key)] = Root(parents, first);
            first = key;
        }

        return first;
    }

    private static string Name(string? scope, OperationValue name) =>
        scope is null ? CallText.InFull(name) : $"{scope}/{CallText.InFull(name)}";

    private static int Root(List<int> parents, int key)
    {
        while (parents[key] != key)
        {
            parents[key] = parents[parents[key]];
            key = parents[key];
        }

        return key;
    }

    private static int Number(Dictionary<int, int> numbers, int root)
    {
        if (!numbers.TryGetValue(root, out var number))
            numbers.Add(root, number = numbers.Count + 1);
        return number;
    }
}
