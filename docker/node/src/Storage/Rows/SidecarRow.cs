using Elastickv.Node.Encryption.Sidecars;

namespace Elastickv.Node.Storage.Rows;

/// <summary>
/// The metadata row in which a store remembers the last entry that changed the sidecar. Startup compares it with the
/// sidecar. A plain store has only the index, and upstream's has a <see cref="SidecarCheckpoint"/>.
/// </summary>
internal static class SidecarRow
{
    public static ReadOnlySpan<byte> IndexName => "_meta_encryption_applied_index"u8;

    private static ReadOnlySpan<byte> CheckpointName => "_meta_encryption_snapshot_checkpoint"u8;

    /// <summary>Returns 0 if there is no such row.</summary>
    public static ulong ReadIndex(IRowReader rows) => ReadCheckpoint(rows)?.Index ?? MetaRows.Read(rows, IndexName);

    public static SidecarCheckpoint? ReadCheckpoint(IRowReader rows) =>
        rows.Get(CheckpointName) is { } value ? SidecarCheckpoint.Decode(value) : null;

    /// <param name="sidecar">The sidecar after the entry, or during a replay after a later one.</param>
    public static void Write(RowBatch batch, ulong index, Sidecar sidecar)
    {
        if (batch.Keys == KeyFormat.Upstream)
            batch.Put(CheckpointName, SidecarCheckpoint.Of(sidecar).Encode());
        else
            MetaRows.Write(batch, IndexName, index);
    }
}
