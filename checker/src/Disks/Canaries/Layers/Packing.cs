using System.IO.Compression;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using K4os.Compression.LZ4.Streams;
using SharpCompress.Compressors.BZip2;
using SharpCompress.Compressors.LZMA;
using SharpCompress.Compressors.Xz;
using PackedMode = SharpCompress.Compressors.CompressionMode;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>A compression format and its decompressor.</summary>
/// <param name="Name">The display name.</param>
/// <param name="HeaderSize">The number of bytes needed to recognize a stream.</param>
/// <param name="Unpack">
/// Opens the decompressed stream, or returns null if there is nothing to decompress. The result may own its input.
/// </param>
internal sealed record Packing(string Name, int HeaderSize, Func<Stream, Stream?> Unpack)
{
    public static readonly Packing Gzip = new("a gzip stream", 4, packed => new GZipStream(packed, CompressionMode.Decompress)) { IsMarked = true };
    public static readonly Packing Zlib = new("a zlib stream", 4, packed => new ZLibStream(packed, CompressionMode.Decompress));
    public static readonly Packing Deflate = new("a deflate stream", 4, packed => new DeflateStream(packed, CompressionMode.Decompress));
    public static readonly Packing Zstandard = new("a zstd stream", 4, ZstdStreams.Open) { IsMarked = true };
    public static readonly Packing Xz = new("an xz stream", 6, packed => new XZStream(packed)) { IsMarked = true };
    public static readonly Packing Lz4 = new("an lz4 stream", 4, packed => LZ4Stream.Decode(packed)) { IsMarked = true };
    public static readonly Packing Snappy = new("a snappy stream", 10, packed => new SnappyFrames(packed)) { IsMarked = true };
    public static readonly Packing SnappyBlock = new("a snappy block", 4, BareStreams.UnpackSnappy);
    public static readonly Packing Bzip2 = new("a bzip2 stream", 10, packed => new BZip2Stream(packed, PackedMode.Decompress, decompressConcatenated: false)) { IsMarked = true };
    public static readonly Packing Lzip = new("an lzip stream", 6, packed => new LZipStream(packed, PackedMode.Decompress)) { IsMarked = true };
    public static readonly Packing Zip = new("a zip archive", ZipMember.HeaderSize, ZipMember.Unpack) { IsMarked = true };
    public static readonly Packing Brotli = new("a brotli stream", 4, packed => new BrotliStream(packed, CompressionMode.Decompress)) { IsMarked = true };

    /// <summary>Whether a magic number or file extension identifies the format reliably.</summary>
    public bool IsMarked { get; private init; }
}
