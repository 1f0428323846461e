using System.Buffers.Binary;
using System.IO.Compression;
using System.IO.Hashing;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>
/// Decompresses a gzip file (RFC 1952). Unlike <see cref="GZipStream"/>, it detects truncation and trailing garbage:
/// each member needs a valid trailer, and only members or zeros may follow.
/// </summary>
/// <param name="file">The input, which is disposed with this stream.</param>
internal sealed class GzipFile(Stream file) : ReadOnlyStream
{
    private readonly GzipSource _source = new(file);
    private readonly Crc32 _checksum = new();
    private DeflateStream? _member;
    private uint _length;
    private bool _isOver;

    /// <exception cref="InvalidDataException">The file is truncated, damaged or has trailing data.</exception>
    public override int Read(Span<byte> buffer)
    {
        while (!buffer.IsEmpty && !_isOver)
        {
            _member ??= Begin();
            var count = _member.Read(buffer);
            if (count > 0)
            {
                _checksum.Append(buffer[..count]);
                _length = unchecked(_length + (uint)count);
                return count;
            }

            End();
        }

        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _member?.Dispose();
            _source.Dispose();
        }

        base.Dispose(disposing);
    }

    private DeflateStream Begin()
    {
        _source.SkipHeader();
        _length = 0;
        return new DeflateStream(_source, CompressionMode.Decompress, leaveOpen: true);
    }

    private void End()
    {
        Span<byte> trailer = stackalloc byte[8];
        _checksum.GetHashAndReset(trailer);
        BinaryPrimitives.WriteUInt32LittleEndian(trailer[4..], _length);
        if (!_source.TakeTrailer(trailer))
            throw new InvalidDataException(
                "its gzip stream is truncated or damaged: copy it again, or recover what is there with zcat and check "
                    + "that");
        _member?.Dispose();
        _member = null;
        _isOver = _source.IsAtEnd();
    }
}
