using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Sqlite;

/// <summary>
/// Reads a SQLite WAL (<c>…-wal</c>): a 32-byte header, then frames of 24 bytes plus a page. A frame is committed if
/// its salts and chained checksum are valid and it is, or precedes, a commit frame.
/// </summary>
internal sealed class SqliteWal
{
    private const int HeaderSize = 32;
    private const int FrameHeaderSize = 24;
    private const uint MagicLittle = 0x377F0682;
    private const uint MagicBig = 0x377F0683;

    private readonly RandomAccessFile _file;
    private readonly byte[] _header;

    private SqliteWal(RandomAccessFile file, byte[] header)
    {
        _file = file;
        _header = header;
        PageSize = (int)BinaryPrimitives.ReadUInt32BigEndian(header.AsSpan(8));
    }

    public int PageSize { get; }

    /// <summary>Opens a WAL. Returns null if its header is invalid, in which case it has no valid frames.</summary>
    public static SqliteWal? Read(RandomAccessFile file)
    {
        if (!file.TryRead(0, HeaderSize, out var header) || BinaryPrimitives.ReadUInt32BigEndian(header) is not (MagicLittle or MagicBig))
            return null;
        var wal = new SqliteWal(file, header);
        var sum = wal.Checksum((0, 0), header.AsSpan(0, FrameHeaderSize));
        return sum == Stored(header.AsSpan(FrameHeaderSize)) && SqlitePages.IsPageSize(wal.PageSize) ? wal : null;
    }

    /// <summary>Maps each page number to the WAL offset of its latest committed copy.</summary>
    public Dictionary<uint, long> CommittedPages() => Index.Committed;

    /// <summary>The offset just after the last valid frame.</summary>
    public long End => Index.End;

    private FrameIndex Index => Derived.From(_file.File, inputs: null, ReadIndex);

    /// <summary>
    /// Returns the end offset of stale frames from earlier uses of the file. Their checksums cannot be verified, so
    /// they are recognized by plausible page numbers.
    /// </summary>
    public long EndOfStaleFrames()
    {
        const uint MostPages = 1 << 20;
        var end = End;
        while (end + FrameHeaderSize + PageSize <= _file.Length && _file.TryRead(end, FrameHeaderSize, out var head) && BinaryPrimitives.ReadUInt32BigEndian(head) is > 0 and <= MostPages)
            end += FrameHeaderSize + PageSize;

        // A kill can cut the last frame short. Its salts show that it belongs to this log.
        var isCut = _file.Length - end < FrameHeaderSize + PageSize
            && _file.TryRead(end, FrameHeaderSize, out var last) && HasOwnSalts(last);
        return isCut ? _file.Length : end;
    }

    private FrameIndex ReadIndex()
    {
        var committed = new Dictionary<uint, long>();
        var pending = new List<(uint Page, long Offset)>();
        long end = HeaderSize;
        foreach (var (offset, frame) in Frames())
        {
            end = offset + frame.Length;
            pending.Add((BinaryPrimitives.ReadUInt32BigEndian(frame), offset + FrameHeaderSize));
            var commits = BinaryPrimitives.ReadUInt32BigEndian(frame.AsSpan(4)) != 0;
            if (!commits)
                continue;
            foreach (var (page, place) in pending)
                committed[page] = place;
            pending.Clear();
        }

        return new FrameIndex(committed, end);
    }

    private IEnumerable<(long Offset, byte[] Frame)> Frames()
    {
        var sum = Stored(_header.AsSpan(FrameHeaderSize));
        var size = FrameHeaderSize + PageSize;
        for (long offset = HeaderSize; _file.TryRead(offset, size, out var frame); offset += size)
        {
            sum = Checksum(Checksum(sum, frame.AsSpan(0, 8)), frame.AsSpan(FrameHeaderSize));
            if (!HasOwnSalts(frame) || sum != Stored(frame.AsSpan(16)))
                yield break;
            yield return (offset, frame);
        }
    }

    private bool HasOwnSalts(byte[] frame) => frame.AsSpan(8, 8).SequenceEqual(_header.AsSpan(16, 8));

    private static (uint, uint) Stored(ReadOnlySpan<byte> bytes) =>
        (BinaryPrimitives.ReadUInt32BigEndian(bytes), BinaryPrimitives.ReadUInt32BigEndian(bytes[4..]));

    private (uint First, uint Second) Checksum((uint First, uint Second) sum, ReadOnlySpan<byte> bytes)
    {
        var (first, second) = sum;
        var bigEndian = BinaryPrimitives.ReadUInt32BigEndian(_header) == MagicBig;
        for (; bytes.Length >= 8; bytes = bytes[8..])
        {
            first += Word(bytes, bigEndian) + second;
            second += Word(bytes[4..], bigEndian) + first;
        }

        return (first, second);
    }

    private static uint Word(ReadOnlySpan<byte> bytes, bool bigEndian) =>
        bigEndian ? BinaryPrimitives.ReadUInt32BigEndian(bytes) : BinaryPrimitives.ReadUInt32LittleEndian(bytes);

    private sealed record FrameIndex(Dictionary<uint, long> Committed, long End);
}
