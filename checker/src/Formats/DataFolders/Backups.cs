using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// Recognizes copies of the data outside a data folder: snapshot files, offload roots and logical dumps.
/// </summary>
internal static class Backups
{
    /// <summary>
    /// Checks whether the files include a snapshot copy, offload manifest, logical dump or freshly restored folder.
    /// </summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static bool AreAmong(IReadOnlyCollection<DiskFile> files) => IsPreparedFolder(files) || files.Any(file =>
        LogicalDump.RootOf(file) is not null || OffloadManifest.IsManifest(file) || IsSnapshot(file));

    /// <summary>Whether some files include a Raft log, a store or a node's own snapshots.</summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static bool HasNodeData(IReadOnlyCollection<DiskFile> files) =>
        files.Any(file => Places.Of(file.KnownPath) is Place.RaftLog or Place.Store or Place.Snapshots)
        && !IsPreparedFolder(files);

    /// <summary>Whether a file is a finished snapshot outside <c>fsm-snap</c>.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    internal static bool IsSnapshot(DiskFile file) => Places.Of(file.KnownPath) == Place.Other
        && !IsTemporary(file.Name)
        && (file.Name.EndsWith(DataPaths.SnapshotExtension, StringComparison.Ordinal) || SnapshotFile.Begins(file));

    /// <summary>
    /// Checks whether the files are a freshly restored data folder on which no node has started: a snapshot and an
    /// empty log.
    /// </summary>
    private static bool IsPreparedFolder(IReadOnlyCollection<DiskFile> files)
    {
        if (files.Any(file => file.Name == DataPaths.Engine || Places.Of(file.KnownPath) == Place.Store)
            || !files.Any(file => file.Name == DataPaths.Peers))
            return false;
        var log = new WalLog(new DiskImage("", "", [.. files]));
        return !log.Entries().Any() && log.Damage.Count == 0
            && files.Any(file => SnapshotFile.IndexOf(file) == log.FirstSnapshot);
    }

    /// <summary>Checks whether a name is one that nodes and tools use for an incomplete snapshot.</summary>
    private static bool IsTemporary(string name) => name.StartsWith('.')
        || name.Contains(".tmp", StringComparison.Ordinal)
        || name.Split('-') is ["elastickv", "etcd" or "mvcc", "snapshot", _] or ["elastickv", "snapshot", "offload", _];
}
