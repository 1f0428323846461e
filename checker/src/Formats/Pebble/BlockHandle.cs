using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>The offset and length of an SSTable block, excluding its five-byte trailer.</summary>
internal readonly record struct BlockHandle(long Offset, long Length)
{
    /// <summary>The size of the compression type and checksum that follow each block.</summary>
    public const int TrailerSize = 5;

    public long End => Offset + Length + TrailerSize;

    /// <summary>Parses a handle encoded as two varints.</summary>
    public static bool TryParse(ref ByteCursor cursor, out BlockHandle handle)
    {
        handle = default;
        if (!cursor.TryVarint(out var offset) || !cursor.TryVarint(out var length) || offset > long.MaxValue / 4 || length > long.MaxValue / 4)
            return false;
        handle = new BlockHandle((long)offset, (long)length);
        return true;
    }
}
