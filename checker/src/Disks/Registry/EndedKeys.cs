using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>
/// The keys retired during a run (see <see cref="KeyRetirement"/>). Their writer registry rows may remain only in
/// earlier snapshots.
/// </summary>
internal sealed class EndedKeys
{
    private readonly HashSet<(string Node, uint KeyId)> _ended = [];
    private readonly Func<string, uint, bool> _isDropped = (_, _) => false;
    private readonly Dictionary<uint, ulong> _retiredAt = [];

    /// <param name="states">The registries of all nodes.</param>
    public EndedKeys(RunRecord run, DiskKeys keys, IEnumerable<RegistryState> states)
    {
        if (!keys.History.MayHaveRetired)
            return;
        _retiredAt = Retirements.FindCommitted(run, keys);
        _isDropped = (node, key) =>
            _retiredAt.ContainsKey(key)
            || run.Disks.Any(image => (image.Node == node || keys.IsRetired(key)) && !keys.IsListed(image, key));
        foreach (var node in states.GroupBy(state => state.Image.Node, StringComparer.Ordinal))
        {
            var newest = node.OrderBy(state => state.Index).ThenBy(state => !state.IsSnapshot).Last();
            var gone = node.SelectMany(state => state.Rows.Keys).Select(row => row.KeyId).Distinct().Where(key => !newest.Has(key));
            _ended.UnionWith(gone.Where(key => _isDropped(node.Key, key)).Select(key => (node.Key, key)));
        }
    }

    /// <summary>
    /// Checks whether a node has retired a key, so that its older snapshots may still list writers under it.
    /// </summary>
    public bool Contains(string node, uint keyId) => _ended.Contains((node, keyId));

    /// <summary>
    /// Returns the Raft index that retired a key, or null if <c>state</c> does not include such an entry.
    /// </summary>
    public ulong? FindRetirement(RegistryState state, uint keyId) =>
        _retiredAt.TryGetValue(keyId, out var index) && index <= state.Index ? index : null;

    /// <summary>Checks whether a registry has no rows for a key because that key was retired.</summary>
    public bool AreGone(RegistryState state, uint keyId) => _isDropped(state.Image.Node, keyId) && !state.Has(keyId);
}
