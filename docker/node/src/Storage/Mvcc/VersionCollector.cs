using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Storage.Mvcc;

/// <summary>
/// Incrementally deletes MVCC versions older than the retention period, except the newest such version of each key.
/// Each replica collects independently, on its host's loop.
/// </summary>
internal sealed class VersionCollector(RowStore rows, TimeSpan retention, TimeProvider time)
{
    private const int PassesPerRetention = 6;
    private const int RowsPerStep = 500;

    /// <summary>The number of logical counter bits below a commit timestamp's milliseconds.</summary>
    private const int CounterBits = 16;

    private long _lastPass = time.GetTimestamp();
    private byte[]? _next;

    private static ReadOnlySpan<byte> MarkRow => "_meta_min_retained_ts"u8;

    private static ReadOnlySpan<byte> PendingRow => "_meta_pending_min_retained_ts"u8;

    /// <summary>Collects one batch of old versions if a pass is due or running. No store batch may be open.</summary>
    public void Step()
    {
        if (_next is null && time.GetElapsedTime(_lastPass) < retention / PassesPerRetention)
            return;
        _lastPass = time.GetTimestamp();
        var (newest, age) = (rows.LastCommitTimestamp, (ulong)retention.TotalMilliseconds << CounterBits);
        var mark = Math.Max(newest - Math.Min(newest, age), MetaRows.Read(rows, MarkRow));
        var scan = new OldVersions(mark);
        rows.Scan(rows.Keys.Encode(_next), [], ref scan);
        _next = scan.Next;
        if (scan.Hidden.Count == 0 && (_next is not null || rows.Get(PendingRow) is null))
            return;
        using var batch = rows.BeginBatch();
        foreach (var key in scan.Hidden)
            batch.Delete(key);
        MetaRows.Write(batch, MarkRow, mark);

        // Upstream notes where a pass will go on: LE8 mark ‖ LE4 length ‖ stored key.
        if (rows.Keys == KeyFormat.Upstream && rows.Keys.Encode(_next) is [_, ..] next)
            batch.Put(PendingRow, [.. batch.Get(MarkRow)!, .. BitConverter.GetBytes(next.Length), .. next]);
        else
            batch.Delete(PendingRow);
        batch.Commit();
    }

    /// <summary>
    /// Collects versions that are shadowed by a newer one at or below the retention mark. Relies on newest-first order.
    /// </summary>
    private struct OldVersions(ulong mark) : IRowVisitor
    {
        private byte[]? _keptKey;
        private int _examined;

        public List<byte[]> Hidden { get; } = [];

        public byte[]? Next { get; private set; }

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            var isOld = RowKey.IsVersion(key) && RowKey.CommitTimestamp(key) <= mark;
            if (isOld && _keptKey is not null && RowKey.UserKey(key).SequenceEqual(_keptKey))
                Hidden.Add(key.ToArray());
            else if (_examined >= RowsPerStep)
                Next = key.ToArray();
            else if (isOld)
                _keptKey = RowKey.UserKey(key).ToArray();
            _examined++;
            return Next is null;
        }
    }
}
