namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>The categories of on-disk location that the encryption rollout's guarantees distinguish.</summary>
internal enum Place
{
    /// <summary>The Raft log's segment files (<c>wal/</c>).</summary>
    RaftLog,

    /// <summary>The store (<c>fsm.db/</c>).</summary>
    Store,

    /// <summary>Snapshots of the store (<c>fsm-snap/</c>).</summary>
    Snapshots,

    /// <summary>The directory of the sidecar.</summary>
    Sidecar,

    NodeLog,

    /// <summary>A core or heap dump of a process.</summary>
    Dump,

    FileName,

    /// <summary>Anything else: temporary files, backups, deleted but open files.</summary>
    Other,
}
