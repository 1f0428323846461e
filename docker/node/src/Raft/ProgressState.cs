namespace Elastickv.Node.Raft;

public enum ProgressState
{
    /// <summary>The match index is unknown, so one append is sent at a time.</summary>
    Probe,

    /// <summary>The logs match, so appends are pipelined.</summary>
    Replicate,

    /// <summary>A snapshot is being sent to the follower, so appends are paused.</summary>
    Snapshot,
}
