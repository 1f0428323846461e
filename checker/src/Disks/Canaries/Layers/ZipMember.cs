using System.Buffers.Binary;
using System.IO.Compression;
using SharpCompress.Compressors.Deflate64;
using SharpCompress.Compressors.LZMA;
using PackedMode = SharpCompress.Compressors.CompressionMode;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Reads a zip entry from its local header (PKWARE's APPNOTE, 4.3.7), so that truncated archives can be searched too.
/// </summary>
internal static class ZipMember
{
    public const int HeaderSize = 30;

    private const int Encrypted = 1;
    private const int MaxNameLength = 1 << 12;
    private const ushort Stored = 0;

    /// <summary>Checks whether a local header has a plausible version (up to 6.3), method and name length.</summary>
    public static bool IsHeader(ReadOnlySpan<byte> header) =>
        header[4] <= 63 && BinaryPrimitives.ReadUInt16LittleEndian(header[8..]) < 100 && BinaryPrimitives.ReadUInt16LittleEndian(header[26..]) is > 0 and <= MaxNameLength;

    /// <summary>Opens a zip entry's decompressed content. Returns null if it is stored uncompressed.</summary>
    /// <exception cref="NotSupportedException">The entry is encrypted or uses an unsupported method.</exception>
    public static Stream? Unpack(Stream packed)
    {
        Span<byte> header = stackalloc byte[HeaderSize];
        packed.ReadExactly(header);
        var method = BinaryPrimitives.ReadUInt16LittleEndian(header[8..]);
        var text = new byte[BinaryPrimitives.ReadUInt16LittleEndian(header[26..]) + BinaryPrimitives.ReadUInt16LittleEndian(header[28..])];
        packed.ReadExactly(text);
        if ((header[6] & Encrypted) != 0)
            throw new NotSupportedException("is encrypted");
        return method switch
        {
            Stored => null,
            8 => new DeflateStream(packed, CompressionMode.Decompress),
            9 => new Deflate64Stream(packed, PackedMode.Decompress),
            12 => Packing.Bzip2.Unpack(packed),
            14 => Lzma(packed),
            93 => Packing.Zstandard.Unpack(packed),
            95 => Packing.Xz.Unpack(packed),
            _ => throw new NotSupportedException($"uses compression method {method}, which is not supported"),
        };
    }

    /// <summary>
    /// Opens a zip entry's LZMA stream, which starts with a version, the size of the properties, and the properties.
    /// </summary>
    private static LzmaStream Lzma(Stream packed)
    {
        Span<byte> head = stackalloc byte[4];
        packed.ReadExactly(head);
        var properties = new byte[head[2]];
        packed.ReadExactly(properties);
        return new LzmaStream(properties, packed);
    }
}
