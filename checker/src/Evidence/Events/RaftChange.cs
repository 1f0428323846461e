namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The Raft state changes that status polling detects; see <see cref="RaftObserved"/>.</summary>
internal enum RaftChange
{
    /// <summary>The node led when the plan began.</summary>
    LeaderFound,

    LeaderLost,

    LeaderElected,

    /// <summary>The node is behind the leader's compacted log and hears from the leader, so a snapshot is on its way.</summary>
    SnapshotDue,

    SnapshotInstalled,
}
