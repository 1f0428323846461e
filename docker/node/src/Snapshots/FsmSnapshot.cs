using Elastickv.Node.Codecs;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Snapshots;

/// <summary>The metadata of an FSM snapshot file, whose layout is <c>payload ‖ BE4 CRC-32C</c> (spec §11.1).</summary>
/// <param name="Header">Its header; zeros for a file without one.</param>
/// <param name="LastCommitTimestamp">The store's last commit timestamp when the snapshot was taken.</param>
/// <param name="Checksum">The payload's CRC-32C, also stored in <see cref="SnapToken"/>.</param>
public sealed record FsmSnapshot(string Path, SnapshotHeader Header, ulong LastCommitTimestamp, uint Checksum)
{
    public KeyFormat Keys { get; init; }

    /// <summary>Returns the paths of the snapshot files in a folder, which need not exist.</summary>
    internal static string[] List(string directory) =>
        Directory.Exists(directory) ? Directory.GetFiles(directory, "*" + DataNames.SnapshotExtension) : [];

    /// <summary>
    /// Returns what begins the store part: <c>magic ‖ LE8 lastCommitTS ‖ (LE8 klen ‖ key ‖ LE8 vlen ‖ value)*</c>. In
    /// upstream's format, LE8 0 and the SHA-256 of everything after the magic follow.
    /// </summary>
    internal static ReadOnlySpan<byte> StoreMagic(KeyFormat keys) =>
        Drift.Current.Framing != 0 ? (keys == KeyFormat.Upstream ? "EKVROWS4"u8 : "EKVROWS3"u8)
        : keys == KeyFormat.Upstream ? "EKVPBBL2"u8 : "EKVPBBL1"u8;

    public static string FileName(ulong index) => $"{index:x16}{DataNames.SnapshotExtension}";
}
