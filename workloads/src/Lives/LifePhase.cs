namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>How far a life has taken the rollout.</summary>
internal enum LifePhase
{
    /// <summary>There are no keys.</summary>
    Clear,

    /// <summary>There are keys, but nothing is encrypted.</summary>
    Bootstrapped,

    /// <summary>Only the storage cutover is made. With several Raft groups, the rollout ends here.</summary>
    StorageOnly,

    /// <summary>Only the raft cutover is made.</summary>
    RaftOnly,

    /// <summary>Both cutovers are made.</summary>
    Encrypted,
}
