namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>
/// Decodes Snappy's framing format. The stream ends cleanly at unrelated trailing data, as occurs inside archives.
/// </summary>
internal sealed class SnappyFrames(Stream packed) : ReadOnlyStream
{
    private const int HeaderSize = 4;
    private const int ChecksumSize = 4;
    private const int MaximumPlain = 1 << 16;
    private const byte Packed = 0x00;
    private const byte Plain = 0x01;
    private const byte FirstToSkip = 0x80;

    private readonly byte[] _plain = new byte[MaximumPlain];
    private int _at;
    private int _length;

    /// <exception cref="InvalidDataException">A chunk is damaged.</exception>
    public override int Read(Span<byte> buffer)
    {
        while (_at == _length)
        {
            if (!TryChunk())
                return 0;
        }

        var count = Math.Min(buffer.Length, _length - _at);
        _plain.AsSpan(_at, count).CopyTo(buffer);
        _at += count;
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            packed.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>Decodes the next chunk, which may yield no data. Returns false at the end.</summary>
    private bool TryChunk()
    {
        Span<byte> header = stackalloc byte[HeaderSize];
        if (packed.ReadAtLeast(header, HeaderSize, throwOnEndOfStream: false) < HeaderSize || header[0] is > Plain and < FirstToSkip)
            return false;
        var chunk = new byte[header[1] | (header[2] << 8) | (header[3] << 16)];
        var read = chunk.AsSpan(0, packed.ReadAtLeast(chunk, chunk.Length, throwOnEndOfStream: false));
        (_at, _length) = (0, 0);
        if (header[0] >= FirstToSkip)
            return true;
        if (read.Length <= ChecksumSize)
            return false;
        var content = read[ChecksumSize..];
        if (header[0] == Packed)
            return SnappyBlock.TryDecode(content, _plain, out _length, out _) ? true : throw new InvalidDataException("a chunk is damaged");
        _length = Math.Min(content.Length, MaximumPlain);
        content[.._length].CopyTo(_plain);
        return true;
    }
}
