using System.Globalization;
using System.IO.Compression;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Images.Tar;

/// <summary>The tar stream in a plain, gzip, xz or zstd file, up to a limit on its size.</summary>
internal sealed class UnpackedArchive : Bytes.ReadOnlyStream
{
    private const int MagicSize = 6;

    /// <summary>
    /// The default unpacked size limit for xz and zstd, of which a few megabytes can take minutes to unpack.
    /// </summary>
    private const long DenseLimit = 8L << 30;

    private const long DefaultLimit = 64L << 30;

    private readonly string? _compression;
    private readonly Lazy<Stream> _plain;
    private readonly long _limit;
    private long _position;

    /// <param name="limit">The most bytes to unpack; null for the default of its compression.</param>
    public UnpackedArchive(Stream archive, long? limit)
    {
        var buffer = new byte[MagicSize];
        var head = buffer.AsMemory(0, archive.ReadAtLeast(buffer, MagicSize, throwOnEndOfStream: false));
        var packed = new CountedStream(new PrefixedStream(head, archive));
        _compression = CompressionOf(head.Span);
        _limit = limit ?? (_compression is "xz" or "zstd" ? DenseLimit : DefaultLimit);
        _plain = new Lazy<Stream>(() => _compression switch
        {
            "gzip" => new GZipStream(packed, CompressionMode.Decompress),
            "xz" => new XzStreams(packed),
            "zstd" => ZstdStreams.Open(packed),
            _ => packed,
        });
    }

    public static string? CompressionOf(ReadOnlySpan<byte> head) => head switch
    {
        [0x1F, 0x8B, ..] => "gzip",
        [0xFD, 0x37, 0x7A, 0x58, 0x5A, ..] => "xz",
        [0x28, 0xB5, 0x2F, 0xFD, ..] or [>= 0x50 and <= 0x5F, 0x2A, 0x4D, 0x18, ..] => "zstd",
        _ => null,
    };

    /// <summary>Throws if unpacking <c>count</c> more bytes would exceed the size limit.</summary>
    /// <exception cref="InvalidDataException">
    /// The limit is exceeded. The inner exception is an <see cref="OverflowException"/>.
    /// </exception>
    public void Expect(long count)
    {
        if (count > _limit - _position)
        {
            var reason = string.Create(CultureInfo.InvariantCulture, $"it unpacks to more than {_limit >> 20} MB");
            throw new InvalidDataException(reason, new OverflowException());
        }
    }

    public override int Read(Span<byte> buffer)
    {
        var count = Decompress(buffer);
        Expect(count);
        _position += count;
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing && _plain.IsValueCreated)
            _plain.Value.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>
    /// Reads decompressed bytes, converting the various xz and zstd errors to <c>InvalidDataException</c>.
    /// </summary>
    private int Decompress(Span<byte> buffer)
    {
        try
        {
            return _plain.Value.Read(buffer);
        }
        catch (Exception e)
            when (_compression is "xz" or "zstd" && e is not (OperationCanceledException or OutOfMemoryException))
        {
            throw new InvalidDataException($"it is compressed with {_compression}, but truncated or damaged", e);
        }
    }
}
