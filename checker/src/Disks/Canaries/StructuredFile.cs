using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Sqlite;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// A file that is also searched in parsed form, because its format can hide values: SSTables (also in snapshots)
/// compress blocks, Pebble logs split records, and SQLite spreads rows over pages.
/// </summary>
internal sealed record StructuredFile(DiskImage Image, DiskFile File) : ScanItem(Image, File)
{
    /// <summary>Checks whether a file is a snapshot, a Pebble log, an SSTable or a SQLite database.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    public static bool Is(DiskFile file) =>
        file.Length > 0 && (IsSnapshot(file) || RowSources.IsPebbleLog(file) || TableFile.IsTable(file) || SqlitePages.IsDatabase(file));

    /// <summary>
    /// Lists the decompressed or reassembled contents, each with its file offset and a description of its container.
    /// </summary>
    public IEnumerable<(long Offset, ReadOnlyMemory<byte> Content, string Hidden)> Views(List<(long Offset, string Reason)> damage)
    {
        if (IsSnapshot(File))
            return TablesPart.Of(File, includeTruncated: true)
                .SelectMany(table => TableBlocks(table.Start, table.Table, damage));
        if (RowSources.IsPebbleLog(File))
            return LogRecords(damage);
        return TableFile.IsTable(File) ? TableBlocks(0, File, damage) : ScatteredRows(damage);
    }

    private static bool IsSnapshot(DiskFile file) => SnapshotFile.Begins(file);

    private IEnumerable<(long Offset, ReadOnlyMemory<byte> Content, string Hidden)> TableBlocks(long start, DiskFile file, List<(long Offset, string Reason)> damage)
    {
        using var table = new TableFile(file);
        var isUnfinished = file != File ? UnfinishedTable.Is(file) : PebbleFolder.IsUnfinished(Image, file);
        var blocks = isUnfinished ? UnfinishedTable.Blocks(file) : table.Blocks();
        foreach (var block in blocks.Where(block => block.Compressed))
            yield return (start + block.Offset, block.Content, "a compressed table block");
        if (!isUnfinished)
            damage.AddRange(table.Damage.Select(part => (start + part.Offset, part.Reason)));
    }

    private IEnumerable<(long Offset, ReadOnlyMemory<byte> Content, string Hidden)> LogRecords(List<(long Offset, string Reason)> damage)
    {
        var log = new LogFile(File);
        foreach (var (offset, content) in log.Records())
            yield return (offset, content, "a log record");
        damage.AddRange(log.Damage);
    }

    private IEnumerable<(long Offset, ReadOnlyMemory<byte> Content, string Hidden)> ScatteredRows(List<(long Offset, string Reason)> damage)
    {
        var store = new SqliteStore(File, RowSources.SqliteWalOf(Image, File));
        foreach (var (row, _) in store.Rows().Where(found => found.Scattered))
            yield return (row.Offset, row.Value, "a row on several pages");
        damage.AddRange(store.Damage);
    }
}
