namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>The Raft role and log indexes that a node reports.</summary>
internal readonly record struct LogPosition(ulong Committed, ulong Applied)
{
    /// <summary>
    /// Whether the node is a follower with a known leader. A partitioned node becomes a candidate instead.
    /// </summary>
    public bool Follows { get; init; }

    public bool Leads { get; init; }

    public ulong Term { get; init; }

    /// <summary>The index of the last log entry, committed or not.</summary>
    public ulong Logged { get; init; }

    /// <summary>The last index covered by the node's newest snapshot, whether taken or received; 0 for none.</summary>
    public ulong Snapshot { get; init; }
}
