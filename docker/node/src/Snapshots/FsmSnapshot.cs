using System.Globalization;

namespace Elastickv.Node.Snapshots;

/// <summary>The metadata of an FSM snapshot file, whose layout is <c>payload ‖ BE4 CRC-32C</c> (spec §11.1).</summary>
/// <param name="Header">Its header; zeros for a file without one.</param>
/// <param name="LastCommitTimestamp">The store's last commit timestamp when the snapshot was taken.</param>
/// <param name="Checksum">The payload's CRC-32C, also stored in <see cref="SnapToken"/>.</param>
public sealed record FsmSnapshot(string Path, SnapshotHeader Header, ulong LastCommitTimestamp, uint Checksum)
{
    /// <summary>Begins the store part: <c>"EKVPBBL1" ‖ LE8 lastCommitTS ‖ (LE8 klen ‖ key ‖ LE8 vlen ‖ value)*</c>.</summary>
    internal static ReadOnlySpan<byte> StoreMagic => "EKVPBBL1"u8;

    public static string FileName(ulong index) => string.Create(CultureInfo.InvariantCulture, $"{index:x16}.fsm");
}
