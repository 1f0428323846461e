using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Storage.Mvcc;

/// <summary>
/// Versioned values on top of the raw rows (spec §2). Reads of committed state are safe from any thread; writes go through a
/// transaction in a batch.
/// </summary>
/// <param name="sealer">Opens and seals values; null on a node without a cipher.</param>
public sealed class MvccStore(RowStore rows, IValueSealer? sealer) : ISnapshotStore
{
    public RowStore Rows => rows;

    /// <summary>Called with the key of each value that a transaction has put.</summary>
    internal Action<MvccStore, RowBatch, ReadOnlySpan<byte>>? Written { get; init; }

    public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) => Reader(rows).GetNewest(userKey, now);

    /// <summary>Reads a key as of a timestamp, which also determines expiry.</summary>
    public byte[]? GetAt(ReadOnlySpan<byte> userKey, ulong timestamp) => Reader(rows).GetAt(userKey, timestamp, timestamp);

    public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) => Reader(rows).Scan(prefix.Span, now);

    /// <summary>Begins the writes of one applied entry. They become visible to others when the batch is committed.</summary>
    /// <param name="commitTimestamp">HLC units, not 0.</param>
    public MvccTransaction BeginTransaction(RowBatch batch, ulong commitTimestamp)
    {
        ArgumentOutOfRangeException.ThrowIfZero(commitTimestamp);
        batch.ObserveCommitTimestamp(commitTimestamp);
        return new(batch, sealer, commitTimestamp)
        {
            Written = Written is null ? null : key => Written(this, batch, key),
        };
    }

    /// <summary>Begins writes at a version that is not a commit's, and may be 0.</summary>
    internal MvccTransaction At(RowBatch batch, ulong version) => new(batch, sealer, version);

    /// <summary>Reads version 0 of a key, which other reads ignore; empty if there is none.</summary>
    internal byte[] GetFixed(ReadOnlySpan<byte> userKey) =>
        RowKey.Encode(userKey, 0) is var key && rows.Get(key) is { } row
            ? new VersionOpener(sealer).Open(key, row, out _)
            : [];

    /// <summary>Opens a consistent point-in-time view, which is not thread-safe.</summary>
    public MvccSnapshot OpenSnapshot() => new(rows.OpenSnapshot(), sealer);

    IStoreSnapshot ISnapshotStore.OpenSnapshot() => OpenSnapshot();

    private MvccRows Reader(IRowReader source) => new(source, sealer);
}
