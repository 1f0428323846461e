using Microsoft.Win32.SafeHandles;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>A range of an open file, followed by zeros.</summary>
/// <param name="start">Where the range begins in the file.</param>
/// <param name="stored">The length of the range.</param>
/// <param name="length">The length of the stream.</param>
/// <param name="owner">What is disposed of with the stream, if anything.</param>
internal sealed class PaddedStream(SafeFileHandle file, long start, long stored, long length, IDisposable? owner) : Stream
{
    /// <summary>The length of the file-backed part, after which the stream returns zeros.</summary>
    public long Stored => stored;

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => length;

    public override long Position { get; set; }

    public override int Read(Span<byte> buffer)
    {
        var isStored = Position < stored;
        var count = (int)Math.Clamp((isStored ? stored : length) - Position, 0, buffer.Length);
        if (isStored)
            count = RandomAccess.Read(file, buffer[..count], start + Position);
        else
            buffer[..count].Clear();
        Position += count;
        return count;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override long Seek(long offset, SeekOrigin origin) => Position = offset + origin switch
    {
        SeekOrigin.Begin => 0,
        SeekOrigin.Current => Position,
        _ => length,
    };

    public override void Flush()
    {
    }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            owner?.Dispose();
        base.Dispose(disposing);
    }
}
