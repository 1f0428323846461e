namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>A non-seekable stream wrapper that reports its position, as some decompressors require.</summary>
internal sealed class CountedStream(Stream source) : ReadOnlyStream
{
    private long _position;

    public override long Position
    {
        get => _position;
        set => throw new NotSupportedException();
    }

    public override int Read(Span<byte> buffer)
    {
        var read = source.Read(buffer);
        _position += read;
        return read;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            source.Dispose();
        base.Dispose(disposing);
    }
}
