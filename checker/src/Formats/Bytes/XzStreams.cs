using SharpCompress.Compressors.Xz;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>Decompresses an xz file, which may have several streams separated by zero padding.</summary>
internal sealed class XzStreams(Stream packed) : ReadOnlyStream
{
    private XZStream? _current = new(packed);

    public override int Read(Span<byte> buffer)
    {
        while (_current is not null && !buffer.IsEmpty)
        {
            if (_current.Read(buffer) is > 0 and var count)
                return count;
            _current = OpenNext();
        }

        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _current?.Dispose();
            packed.Dispose();
        }

        base.Dispose(disposing);
    }

    private XZStream? OpenNext()
    {
        var first = new byte[1];
        while (packed.Read(first) > 0)
        {
            if (first[0] != 0)
                return new XZStream(new CountedStream(new PrefixedStream(first, packed)));
        }

        return null;
    }
}
