namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>The data keys of a cluster whose rollout is complete, and the operations that are legal on them.</summary>
internal sealed class KeyLifecycle
{
    public const uint FirstStorageKey = 1, FirstRaftKey = 2;

    /// <summary>The keys of each purpose, the active one last.</summary>
    private readonly List<uint> _storage = [FirstStorageKey, 3], _raft = [FirstRaftKey, 4];
    private uint _highest = 4;

    /// <summary>Every rotation and retirement that may come next, with its key.</summary>
    public IEnumerable<(string Action, uint Key)> Next =>
    [
        (RolloutAction.RotateStorage, _highest + 1),
        (RolloutAction.RotateRaft, _highest + 1),
        .. _storage.SkipLast(1).Select(key => (RolloutAction.RetireStorage, key)),
        .. _raft.SkipLast(1).Select(key => (RolloutAction.RetireRaft, key)),
    ];

    /// <summary>Rotates to a key or retires it. Returns false, and changes nothing, if that is not legal now.</summary>
    public bool TryApply(string action, uint key)
    {
        var keys = action is RolloutAction.RotateStorage or RolloutAction.RetireStorage ? _storage : _raft;
        if (action is RolloutAction.RetireStorage or RolloutAction.RetireRaft)
            return key != keys[^1] && keys.Remove(key);
        if (action is not (RolloutAction.RotateStorage or RolloutAction.RotateRaft) || key <= _highest)
            return false;
        keys.Add(_highest = key);
        return true;
    }
}
