using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>The rows that a Pebble table or log puts. One file is only a part of the store, and may hold what a later one deletes.</summary>
internal sealed class PebbleRows(DiskImage image, DiskFile file) : RowSource(image, file)
{
    private readonly List<(long Offset, string Reason)> _damage = [];

    public override bool IsWhole => false;

    protected override IEnumerable<(long Offset, string Reason)> DamageSeen => _damage;

    public override IEnumerable<StoredRow> Read() =>
        Operations().Where(operation => operation.IsSet).Select(RowOf);

    /// <summary>Every operation of the file.</summary>
    public IEnumerable<PebbleOperation> Operations() => TableFile.IsTable(File) ? FromTable() : FromLog();

    /// <summary>
    /// Tells of each version that a log's batches write at which index it was applied: a node notes its applied index in the same batch. One with rows of several versions may
    /// restore a snapshot, and tells nothing.
    /// </summary>
    public void Batches(Action<StoredRow, ulong> visit)
    {
        if (TableFile.IsTable(File))
            return;
        foreach (var batch in new LogFile(File).Batches())
        {
            var meta = new StoreMeta();
            var versions = new List<StoredRow>();
            foreach (var row in batch.Where(operation => operation.IsSet).Select(RowOf))
            {
                if (row.Kind == RowKind.Meta)
                    meta.Take(row);
                if (row is { Kind: RowKind.Version, IsTransactionRecord: false })
                    versions.Add(row);
            }

            if (meta.AppliedIndex is { } index
                && versions.TrueForAll(row => row.CommitTimestamp == versions[0].CommitTimestamp))
                versions.ForEach(row => visit(row, index));
        }
    }

    /// <summary>
    /// What the store notes as applied, each with the number of the first operation that was written with it or behind it: in a log that is the first of its batch.
    /// </summary>
    public IEnumerable<(ulong Sequence, ulong Index)> Applied()
    {
        if (TableFile.IsTable(File))
            return Applied(FromTable()).Select(noted => (noted.Sequence + 1, noted.Index));
        return new LogFile(File).Batches().SelectMany(batch => Applied(batch).Select(noted => (batch[0].Sequence, noted.Index)).ToList());
    }

    private static IEnumerable<(ulong Sequence, ulong Index)> Applied(IEnumerable<PebbleOperation> operations)
    {
        foreach (var operation in operations.Where(operation => operation.IsSet))
        {
            var meta = new StoreMeta();
            if (RowOf(operation) is { Kind: RowKind.Meta } row && meta.Take(row) && meta.AppliedIndex is { } index)
                yield return (operation.Sequence, index);
        }
    }

    /// <summary>What an operation puts.</summary>
    public static StoredRow RowOf(PebbleOperation operation) => new(operation.Key, operation.Value, operation.Offset) { Sequence = operation.Sequence };

    private IEnumerable<PebbleOperation> FromTable()
    {
        using var table = new TableFile(File);
        foreach (var operation in table.Operations())
            yield return operation;
        _damage.AddRange(table.Damage);
    }

    private IEnumerable<PebbleOperation> FromLog()
    {
        var log = new LogFile(File);
        foreach (var operation in log.Operations())
            yield return operation;
        _damage.AddRange(log.Damage);
    }
}
