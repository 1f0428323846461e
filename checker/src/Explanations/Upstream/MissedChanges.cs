namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The changes of keys that a node's sidecar lacks.</summary>
[Flags]
internal enum MissedChanges
{
    None = 0,
    StorageKey = 1,
    RaftKey = 2,
    StorageCutover = 4,
    RaftCutover = 8,

    /// <summary>A retirement or a rewrap.</summary>
    Cleanup = 16,
    Raft = RaftKey | RaftCutover,
}
