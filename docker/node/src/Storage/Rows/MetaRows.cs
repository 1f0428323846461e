using System.Buffers.Binary;

namespace Elastickv.Node.Storage.Rows;

/// <summary>The store's metadata rows, each a named little-endian 64-bit value without a header (spec §2.8).</summary>
public static class MetaRows
{
    public static ReadOnlySpan<byte> AppliedIndex => "_meta_applied_index"u8;

    public static ReadOnlySpan<byte> LastCommitTimestamp => "_meta_last_commit_ts"u8;

    /// <summary>Reads a metadata value; 0 if the row is missing.</summary>
    /// <exception cref="RowStoreException">The row has not eight bytes.</exception>
    public static ulong Read(IRowReader rows, ReadOnlySpan<byte> name)
    {
        var value = rows.Get(name);
        if (value is null)
            return 0;
        if (value.Length != sizeof(ulong))
            throw new RowStoreException($"store: meta row has {value.Length} bytes, want {sizeof(ulong)}");
        return BinaryPrimitives.ReadUInt64LittleEndian(value);
    }

    public static void Write(RowBatch batch, ReadOnlySpan<byte> name, ulong value)
    {
        Span<byte> encoded = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(encoded, value);
        batch.Put(name, encoded);
    }
}
