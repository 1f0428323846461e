using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sqlite;

namespace Elastickv.Jepsen.Checker.Formats.Accounts;

/// <summary>
/// Classifies the byte ranges of SQLite files as parsed data or leftovers. Deleted and moved rows remain in free pages
/// and free space until overwritten (SQLite file format §1.5, §1.6).
/// </summary>
internal static class SqliteAccount
{
    private const uint SchemaRoot = 1;
    private const int FirstPageHeader = 100;
    private const int FreeList = 32;
    private const uint IndexVersion = 3007000;
    private const int IndexBlock = 32 << 10;

    public static void AddDatabase(DiskFile file, DiskFile? wal, FileAccount account)
    {
        using var pages = new SqlitePages(file, wal);
        var tree = new SqliteTree(pages);
        foreach (var root in tree.Cells(SchemaRoot).Select(RootOf).Where(root => root > 1).ToList())
        {
            foreach (var _ in tree.Cells(root))
                continue;
        }

        foreach (var number in tree.Visited.Concat(tree.Overflow))
            account.Parsed.Add(pages.Offset(number), pages.Offset(number + 1));
        foreach (var number in FreePages(pages))
            account.Residue.Add(pages.Offset(number), pages.Offset(number + 1));
    }

    /// <summary>Marks the byte ranges of a SQLite WAL or its shared-memory index as parsed data or leftovers.</summary>
    public static void AddWalOrIndex(DiskFile file, bool isIndex, FileAccount account)
    {
        using var opened = new RandomAccessFile(file);
        if (isIndex && file.Length % IndexBlock == 0 && opened.TryRead(0, sizeof(uint), out var version) && BinaryPrimitives.ReadUInt32LittleEndian(version) is IndexVersion or 0)
            account.Parsed.Add(0, file.Length);
        if (isIndex || SqliteWal.Read(opened) is not { } log)
            return;
        account.Parsed.Add(0, log.End);
        account.Residue.Add(log.End, log.EndOfStaleFrames());
    }

    /// <summary>Returns the root page number in a schema table row, or 0.</summary>
    private static uint RootOf(SqliteCell cell)
    {
        var columns = new List<ReadOnlyMemory<byte>?>();
        return SqliteRecord.TryRead(cell.Payload, columns) && columns.Count == 5 && columns[3] is { } root ? (uint)SqliteRecord.Integer(root.Span) : 0;
    }

    /// <summary>Returns the trunk and leaf pages of the freelist.</summary>
    private static HashSet<uint> FreePages(SqlitePages pages)
    {
        var free = new HashSet<uint>();
        if (pages.Read(1) is not { Length: > FirstPageHeader } first)
            return free;
        var next = BinaryPrimitives.ReadUInt32BigEndian(first.AsSpan(FreeList));
        while (free.Add(next) && pages.Read(next) is { } trunk)
        {
            next = BinaryPrimitives.ReadUInt32BigEndian(trunk);
            var count = Math.Min(BinaryPrimitives.ReadUInt32BigEndian(trunk.AsSpan(sizeof(uint))), (uint)(trunk.Length / sizeof(uint)) - 2);
            for (var i = 0; i < count; i++)
                free.Add(BinaryPrimitives.ReadUInt32BigEndian(trunk.AsSpan((i + 2) * sizeof(uint))));
        }

        free.Remove(0);
        return free;
    }
}
