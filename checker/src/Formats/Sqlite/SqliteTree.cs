using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Sqlite;

/// <summary>
/// Traverses a SQLite table or index b-tree in key order. WITHOUT ROWID tables are stored as indexes.
/// </summary>
internal sealed class SqliteTree(SqlitePages pages)
{
    private const int MaximumDepth = 32;
    private const int FirstPageHeader = 100;
    private const byte InteriorIndex = 2;
    private const byte InteriorTable = 5;
    private const byte LeafIndex = 10;
    private const byte LeafTable = 13;

    private readonly HashSet<uint> _visited = [];
    private readonly HashSet<uint> _overflow = [];

    /// <summary>The payload bytes that may still be read, which guards against cyclic overflow chains.</summary>
    private long _budget = 2 * pages.Count * pages.PageSize;

    /// <summary>The numbers of the b-tree pages traversed so far.</summary>
    public IReadOnlySet<uint> Visited => _visited;

    /// <summary>The numbers of the overflow pages read so far.</summary>
    public IReadOnlySet<uint> Overflow => _overflow;

    public List<(long Offset, string Reason)> Damage { get; } = [];

    /// <summary>Enumerates the records of the b-tree with the given root page, in key order.</summary>
    public IEnumerable<SqliteCell> Cells(uint root) => Walk(root, depth: 0);

    private IEnumerable<SqliteCell> Walk(uint number, int depth)
    {
        // Visit each page once, so that damage cannot cause a cycle.
        if (depth > MaximumDepth || !_visited.Add(number) || pages.Read(number) is not { } page)
        {
            Damage.Add((pages.Offset(number), $"page {number} cannot be read or is used twice"));
            yield break;
        }

        var header = number == 1 ? FirstPageHeader : 0;
        var type = page[header];
        if (type is not (InteriorIndex or InteriorTable or LeafIndex or LeafTable))
        {
            Damage.Add((pages.Offset(number), $"page {number} has an unknown type"));
            yield break;
        }

        var interior = type is InteriorIndex or InteriorTable;
        var pointers = header + (interior ? 12 : 8);
        var count = Math.Min(BinaryPrimitives.ReadUInt16BigEndian(page.AsSpan(header + 3)), (page.Length - pointers) / 2);
        for (var i = 0; i < count; i++)
        {
            var at = BinaryPrimitives.ReadUInt16BigEndian(page.AsSpan(pointers + (2 * i)));
            if (!TrySplit(page, at, type, out var child, out var payload))
            {
                Damage.Add((pages.Offset(number) + at, $"a cell of page {number} is malformed"));
                continue;
            }

            if (interior)
            {
                foreach (var cell in Walk(child, depth + 1))
                    yield return cell;
            }

            if (type != InteriorTable && ReadPayload(number, payload, type) is { } own)
                yield return own;
        }

        if (!interior)
            yield break;
        foreach (var cell in Walk(BinaryPrimitives.ReadUInt32BigEndian(page.AsSpan(header + 8)), depth + 1))
            yield return cell;
    }

    /// <summary>Splits a cell into its child pointer, on interior pages, and the remaining bytes.</summary>
    private static bool TrySplit(byte[] page, int at, byte type, out uint child, out ReadOnlyMemory<byte> payload)
    {
        child = 0;
        payload = default;
        var interior = type is InteriorIndex or InteriorTable;
        var start = at + (interior ? sizeof(uint) : 0);
        if (start >= page.Length)
            return false;
        if (interior)
            child = BinaryPrimitives.ReadUInt32BigEndian(page.AsSpan(at));
        payload = page.AsMemory(start);
        return true;
    }

    private SqliteCell? ReadPayload(uint number, ReadOnlyMemory<byte> cell, byte type)
    {
        var rest = cell.Span;
        if (!SqliteVarint.TryRead(ref rest, out var length) || (type == LeafTable && !SqliteVarint.TryRead(ref rest, out _))
            || length > FileCursor.MaximumPiece || (_budget -= (long)length) < 0)
        {
            Damage.Add((pages.Offset(number), $"a cell of page {number} is malformed"));
            return null;
        }

        var local = LocalSize((int)length, type);
        var payload = new byte[length];
        if (local > rest.Length || (local < payload.Length && local + sizeof(uint) > rest.Length))
        {
            Damage.Add((pages.Offset(number), $"a cell of page {number} extends beyond the page"));
            return null;
        }

        rest[..local].CopyTo(payload);
        if (local == payload.Length)
            return new SqliteCell(payload, pages.Offset(number), Scattered: false);
        var next = BinaryPrimitives.ReadUInt32BigEndian(rest[local..]);
        if (ReadOverflow(next, payload.AsSpan(local)))
            return new SqliteCell(payload, pages.Offset(number), Scattered: true);
        Damage.Add((pages.Offset(number), $"the overflow chain of a cell of page {number} is broken"));
        return null;
    }

    private bool ReadOverflow(uint next, Span<byte> target)
    {
        while (!target.IsEmpty)
        {
            if (pages.Read(next) is not { } page)
                return false;
            _overflow.Add(next);
            next = BinaryPrimitives.ReadUInt32BigEndian(page);
            var part = Math.Min(target.Length, pages.UsableSize - sizeof(uint));
            page.AsSpan(sizeof(uint), part).CopyTo(target);
            target = target[part..];
        }

        return true;
    }

    /// <summary>
    /// Returns the number of payload bytes stored on the b-tree page itself (SQLite file format §1.6).
    /// </summary>
    private int LocalSize(int length, byte type)
    {
        var usable = pages.UsableSize;
        var most = type == LeafTable ? usable - 35 : ((usable - 12) * 64 / 255) - 23;
        if (length <= most)
            return length;
        var least = ((usable - 12) * 32 / 255) - 23;
        var fitting = least + ((length - least) % (usable - sizeof(uint)));
        return fitting <= most ? fitting : least;
    }
}
