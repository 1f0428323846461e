using System.Text;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.Sqlite;

/// <summary>
/// Reads the reference node's SQLite store, the table <c>rows(key BLOB PRIMARY KEY, value BLOB)</c>. It parses the
/// stable file format directly, because the SQLite library could modify a captured disk. A database without tables is
/// an empty store that lost power before its first commit.
/// </summary>
internal sealed class SqliteStore(DiskFile database, DiskFile? wal)
{
    private const string Table = "rows";
    private const uint SchemaRoot = 1;

    /// <summary>The offsets and reasons of unreadable parts.</summary>
    public List<(long Offset, string Reason)> Damage { get; } = [];

    /// <summary>The rows in the order of their keys, each with whether it is scattered over several pages.</summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The file is not a SQLite database.</exception>
    public IEnumerable<(StoredRow Row, bool Scattered)> Rows()
    {
        using var pages = new SqlitePages(database, wal);
        var tree = new SqliteTree(pages);
        var schema = tree.Cells(SchemaRoot).ToList();
        var root = FindRoot(schema);
        if (root == 0 && schema.Count > 0)
            Damage.Add((0, $"it has no table '{Table}'"));
        foreach (var cell in root == 0 ? [] : tree.Cells(root))
        {
            var columns = new List<ReadOnlyMemory<byte>?>();
            if (SqliteRecord.TryRead(cell.Payload, columns) && columns is [{ } key, { } value])
                yield return (new StoredRow(key, value, cell.Offset), cell.Scattered);
            else
                Damage.Add((cell.Offset, "a row does not hold a key and a value"));
        }

        Damage.AddRange(tree.Damage);
    }

    private static uint FindRoot(IEnumerable<SqliteCell> schema)
    {
        foreach (var cell in schema)
        {
            var columns = new List<ReadOnlyMemory<byte>?>();
            if (SqliteRecord.TryRead(cell.Payload, columns) && columns.Count == 5
                && Is(columns[0], "table") && Is(columns[1], Table) && columns[3] is { } root)
            {
                return (uint)SqliteRecord.Integer(root.Span);
            }
        }

        return 0;
    }

    private static bool Is(ReadOnlyMemory<byte>? column, string text) =>
        column is { } bytes && bytes.Span.SequenceEqual(Encoding.UTF8.GetBytes(text));
}
