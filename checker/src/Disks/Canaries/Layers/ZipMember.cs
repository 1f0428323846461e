using System.Buffers.Binary;
using System.IO.Compression;
using SharpCompress.Compressors.Deflate64;
using SharpCompress.Compressors.LZMA;
using PackedMode = SharpCompress.Compressors.CompressionMode;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// A member of a zip archive by its local header (PKWARE's APPNOTE, 4.3.7). Members are found and unpacked one by one, so that an archive that lacks its end, or is only a part of one, is read as
/// far as it goes.
/// </summary>
internal static class ZipMember
{
    public const int HeaderSize = 30;

    private const int Encrypted = 1;
    private const int MostText = 1 << 12;
    private const ushort Stored = 0;

    /// <summary>Whether a header is not only marked as one: versions go up to 6.3, and names are not endless.</summary>
    public static bool IsHeader(ReadOnlySpan<byte> header) =>
        header[4] <= 63 && BinaryPrimitives.ReadUInt16LittleEndian(header[8..]) < 100 && BinaryPrimitives.ReadUInt16LittleEndian(header[26..]) is > 0 and <= MostText;

    /// <summary>What a member holds; null if it is stored, and stands there as it is.</summary>
    /// <exception cref="NotSupportedException">It is encrypted, or packed in a way that is not undone.</exception>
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

    /// <summary>Version and size of the properties stand before them.</summary>
    private static LzmaStream Lzma(Stream packed)
    {
        Span<byte> head = stackalloc byte[4];
        packed.ReadExactly(head);
        var properties = new byte[head[2]];
        packed.ReadExactly(properties);
        return new LzmaStream(properties, packed);
    }
}
