using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Snapshots;

/// <summary>
/// Reads a snapshot sequentially while computing its CRC. The four-byte checksum footer is excluded from the readable
/// content.
/// </summary>
internal sealed class SnapshotCursor(DiskFile file, bool hasChecksum = true) : IDisposable
{
    private const int FooterSize = 4;

    /// <summary>Small enough to stay off the heap for large objects.</summary>
    private const int Piece = 1 << 16;

    private readonly FileCursor _file = new(file);
    private uint _crc;

    public long Position => _file.Position;

    /// <summary>The number of unread bytes before the checksum.</summary>
    public long Remaining => _file.Left - (hasChecksum ? FooterSize : 0);

    /// <summary>Whether a read went past the end, which indicates a truncated file.</summary>
    public bool IsTruncated { get; private set; }

    public bool TryRead(long count, out byte[] bytes)
    {
        bytes = [];
        IsTruncated |= count > Remaining;
        if (count > Remaining || !_file.TryRead(count, out bytes))
            return false;
        _crc = Crc32C.Update(_crc, bytes);
        return true;
    }

    /// <summary>Reads a little-endian 64-bit integer.</summary>
    public bool TryNumber(out ulong value)
    {
        Span<byte> word = stackalloc byte[sizeof(ulong)];
        value = 0;
        IsTruncated |= word.Length > Remaining;
        if (word.Length > Remaining || !_file.TryFill(word))
            return false;
        _crc = Crc32C.Update(_crc, word);
        value = BinaryPrimitives.ReadUInt64LittleEndian(word);
        return true;
    }

    /// <summary>Reads a byte string prefixed with its little-endian 64-bit length.</summary>
    public bool TryField(out byte[] field)
    {
        field = [];
        return TryNumber(out var length) && length <= FileCursor.MaximumPiece && TryRead((long)length, out field);
    }

    /// <summary>Consumes <c>count</c> bytes, passing them to <paramref name="visit"/> in chunks.</summary>
    public bool TrySkip(long count, Action<ReadOnlySpan<byte>> visit)
    {
        while (count > 0)
        {
            if (!TryRead(Math.Min(Piece, count), out var bytes))
                return false;
            visit(bytes);
            count -= bytes.Length;
        }

        return true;
    }

    /// <summary>Verifies the checksum after all content has been read. Returns an error description, or null.</summary>
    public string? CheckFooter()
    {
        if (!hasChecksum)
            return null;
        if (!_file.TryRead(FooterSize, out var footer))
            return "its checksum is missing";
        return BinaryPrimitives.ReadUInt32BigEndian(footer) == _crc ? null : "its checksum is wrong";
    }

    public void Dispose() => _file.Dispose();
}
