namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The names of the folders and files that a node keeps (spec §12.5).</summary>
internal static class DataPaths
{
    /// <summary>With several Raft groups, each has a folder of this name and its number.</summary>
    public const string GroupPrefix = "group-";

    public const string Engine = "raft-engine", Peers = "etcd-raft-peers.bin", Sidecar = "keys.json";
    public const string Wal = "wal", SegmentExtension = ".wal";

    /// <summary>Raft's records of its snapshots, each of which names a file in <see cref="Snapshots"/>.</summary>
    public const string Tokens = "snap", TokenExtension = ".snap";

    public const string Snapshots = "fsm-snap", SnapshotExtension = ".fsm";

    /// <summary>The file in <see cref="Snapshots"/> that holds a SHA-256 of the newest one's beginning.</summary>
    public const string RestartHeader = "restart-header.v1";

    public const string Store = "fsm.db", RestoreLock = $"{Store}.restore.lock";

    /// <summary>The file in a store that declares its <see cref="KeyCodec"/>. Older builds write none.</summary>
    public const string StoreFormat = "ELASTICKV-MVCC-FORMAT";

    /// <summary>The beginnings of the names of folders in which a node builds a store, or sets one aside.</summary>
    public const string ScratchStore = $"{Store}-", ReplacedStore = $"{ScratchStore}restore-backup-";

    /// <summary>The beginning of the name of a folder in which a node takes a snapshot of its tables.</summary>
    public const string Checkpoint = $"{ScratchStore}sst-checkpoint-";
}
