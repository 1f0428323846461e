namespace Elastickv.Node.Raft;

/// <summary>The leader's replication mode for a follower.</summary>
public enum ProgressState
{
    /// <summary>The match index is unknown, so one append is sent at a time.</summary>
    Probe,

    /// <summary>The logs match, so appends are pipelined.</summary>
    Replicate,

    /// <summary>A snapshot is on its way; nothing else is sent.</summary>
    Snapshot,
}
