using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>Decompresses the blocks of a table by the type byte that follows each.</summary>
internal static class BlockCompression
{
    /// <summary>
    /// The largest accepted block, in bytes. Blocks are normally about 32 KiB, but a large row makes a larger one.
    /// </summary>
    public const int MaximumBlock = 32 << 20;

    public const byte None = 0;
    private const byte Snappy = 1;
    private const byte Zlib = 2;
    private const byte Zstd = 7;
    private const byte MinLz = 8;

    /// <summary>Decompresses a Snappy or zstd block. Returns null if it is corrupt or uses another codec.</summary>
    public static byte[]? Decompress(byte type, ReadOnlySpan<byte> block) => type switch
    {
        Snappy => FromSnappy(block),
        Zstd => FromZstd(block),
        _ => null,
    };

    /// <summary>
    /// Describes why <see cref="Decompress"/> rejected a block, as a phrase such as "with zlib, which is not
    /// supported".
    /// </summary>
    public static string Describe(byte type) => type switch
    {
        Snappy => "with Snappy, but does not decompress",
        Zlib => "with zlib, which is not supported",
        Zstd => "with zstd, but does not decompress",
        MinLz => "with MinLZ, which is not supported",
        _ => $"in an unknown way (type {type})",
    };

    private static byte[]? FromSnappy(ReadOnlySpan<byte> block)
    {
        // A three-byte copy yields at most 64 bytes, which bounds the plausible length.
        var length = SnappyBlock.PlainLength(block);
        if (length is < 0 or > MaximumBlock || length > (block.Length * 22L) + 64)
            return null;
        var plain = new byte[length];
        return SnappyBlock.TryDecode(block, plain, out _, out _) ? plain : null;
    }

    /// <summary>Decompresses a varint length followed by a zstd frame. Returns null if it is corrupt.</summary>
    private static byte[]? FromZstd(ReadOnlySpan<byte> block)
    {
        var cursor = new ByteCursor(block);
        if (!cursor.TryVarint(out var length) || length > MaximumBlock)
            return null;
        var plain = new byte[length];
        try
        {
            using var frame = ZstdStreams.Open(new MemoryStream(block[^cursor.Remaining..].ToArray()));
            frame.ReadExactly(plain);
            return frame.ReadByte() < 0 ? plain : null;
        }
        catch (Exception exception) when (exception is InvalidDataException or EndOfStreamException)
        {
            return null;
        }
    }
}
