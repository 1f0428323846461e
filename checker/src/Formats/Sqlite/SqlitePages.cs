using System.Buffers.Binary;
using System.Numerics;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Sqlite;

/// <summary>Reads a SQLite database's pages as of its last commit, preferring newer copies in the WAL.</summary>
internal sealed class SqlitePages : IDisposable
{
    private const int HeaderSize = 100;

    private readonly RandomAccessFile _database;
    private readonly RandomAccessFile? _log;
    private readonly Dictionary<uint, long> _newer;

    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The file is not a SQLite database.</exception>
    public SqlitePages(DiskFile database, DiskFile? wal)
    {
        _database = new RandomAccessFile(database);
        try
        {
            _log = wal is null ? null : new RandomAccessFile(wal);
            var log = _log is null ? null : SqliteWal.Read(_log);
            PageSize = log?.PageSize ?? ReadPageSize();
            _newer = log?.CommittedPages() ?? [];
            var reserved = Read(1) is { } first && first.AsSpan().StartsWith(Magic) ? first[20] : throw new InvalidDataException(
                "it is not a database");
            UsableSize = PageSize - reserved;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public int PageSize { get; }

    /// <summary>Bytes of a page that hold content.</summary>
    public int UsableSize { get; }

    /// <summary>An upper limit of the number of pages.</summary>
    public long Count => (_database.Length + (_log?.Length ?? 0)) / PageSize;

    private static ReadOnlySpan<byte> Magic => "SQLite format 3\0"u8;

    /// <summary>Checks whether a file starts with the SQLite magic.</summary>
    public static bool IsDatabase(DiskFile file)
    {
        using var opened = new RandomAccessFile(file);
        return opened.TryRead(0, Magic.Length, out var magic) && magic.AsSpan().SequenceEqual(Magic);
    }

    /// <summary>Checks whether a size is a power of two from 512 to 65536.</summary>
    public static bool IsPageSize(int size) => size is >= 512 and <= 65536 && BitOperations.IsPow2(size);

    /// <summary>Reads a page by its 1-based number. Returns null if it does not exist.</summary>
    public byte[]? Read(uint number)
    {
        if (number == 0)
            return null;
        if (_newer.TryGetValue(number, out var offset))
            return _log!.TryRead(offset, PageSize, out var newer) ? newer : null;
        return _database.TryRead(Offset(number), PageSize, out var page) ? page : null;
    }

    /// <summary>Returns a page's offset in the database file, ignoring the WAL.</summary>
    public long Offset(uint number) => (number - 1L) * PageSize;

    public void Dispose()
    {
        _database.Dispose();
        _log?.Dispose();
    }

    private int ReadPageSize()
    {
        if (!_database.TryRead(0, HeaderSize, out var header) || !header.AsSpan().StartsWith(Magic))
            throw new InvalidDataException("it is not a database");
        var size = BinaryPrimitives.ReadUInt16BigEndian(header.AsSpan(16));
        var pageSize = size == 1 ? 65536 : size;
        return IsPageSize(pageSize) ? pageSize : throw new InvalidDataException(
            $"it has the invalid page size {pageSize}");
    }
}
