using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Data;

internal sealed class PageBorderSkipped() : Defect("page-border-skipped", "D-182")
{
    private const int RowsOfPage = 50;

    public override string Summary =>
        $"A scan of more than {RowsOfPage} rows skips the first row of every page after the first.";

    public override Detector FoundBy => new("redis-structures", "scans");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Reads = store => new PagedStore(store) };

    private sealed class PagedStore(ISnapshotStore store) : ISnapshotStore
    {
        public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) => store.Get(userKey, now);

        public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) => WithoutBorders(store.Scan(prefix, now));

        public IStoreSnapshot OpenSnapshot() => new PagedSnapshot(store.OpenSnapshot());
    }

    private sealed class PagedSnapshot(IStoreSnapshot snapshot) : IStoreSnapshot
    {
        public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) => snapshot.Get(userKey, now);

        public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) => WithoutBorders(snapshot.Scan(prefix, now));

        public void Dispose() => snapshot.Dispose();
    }

    private static IEnumerable<KeyValuePair<byte[], byte[]>> WithoutBorders(IEnumerable<KeyValuePair<byte[], byte[]>> rows) =>
        rows.Where((_, index) => index == 0 || index % RowsOfPage != 0);
}
