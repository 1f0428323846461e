namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>
/// Supplies the compressed bytes of a gzip file. The decompressor reads ahead, so the last bytes supplied are retained
/// and searched for the member's trailer.
/// </summary>
internal sealed class GzipSource(Stream file) : ReadOnlyStream
{
    private const int BufferSize = 1 << 16;
    private const int FixedHeader = 10;
    private const int TrailerBytes = 8;
    private readonly byte[] _buffer = new byte[BufferSize];
    private int _handed;
    private int _at;
    private int _length;

    public override int Read(Span<byte> buffer)
    {
        if (_at == _length)
            Fill();
        var count = Math.Min(buffer.Length, _length - _at);
        _buffer.AsSpan(_at, count).CopyTo(buffer);
        if (count > 0)
            _handed = _at;
        _at += count;
        return count;
    }

    /// <summary>Skips a gzip member's header, including its optional fields.</summary>
    /// <exception cref="InvalidDataException">The header is invalid or truncated.</exception>
    public void SkipHeader()
    {
        var header = new byte[FixedHeader];
        for (var i = 0; i < header.Length; i++)
            header[i] = Next();
        if (header[0] != 0x1f || header[1] != 0x8b || header[2] != 8)
            throw new InvalidDataException("its gzip stream has a broken header");
        var flags = header[3];
        if ((flags & 4) != 0)
            Skip(Next() | (Next() << 8));
        if ((flags & 8) != 0)
            SkipText();
        if ((flags & 16) != 0)
            SkipText();
        if ((flags & 2) != 0)
            Skip(2);
    }

    /// <summary>Advances past the expected trailer of the current member. Returns false if it is not found.</summary>
    public bool TakeTrailer(ReadOnlySpan<byte> trailer)
    {
        if (_length - _at < trailer.Length)
            Fill();
        var place = _buffer.AsSpan(_handed, _length - _handed).IndexOf(trailer);
        if (place < 0)
            return false;
        _at = _handed = _handed + place + trailer.Length;
        return true;
    }

    /// <summary>Skips zero padding, as tapes and some tools add, and checks whether the file ends there.</summary>
    /// <exception cref="InvalidDataException">The remaining data is not a gzip member.</exception>
    public bool IsAtEnd()
    {
        while (true)
        {
            _handed = _at;
            if (_at == _length && !Fill())
                return true;
            var next = _buffer.AsSpan(_at, _length - _at);
            var begin = next.IndexOfAnyExcept((byte)0);
            if (begin >= 0 && next[begin] == 0x1f)
            {
                // The trailer of an empty member is all zeros, and may have been found too early.
                _at += begin;
                return false;
            }

            if (begin >= 0)
                throw new InvalidDataException(
                    "uncompressed data follows the end of its gzip stream: decompress the file and check the whole "
                        + "result");
            _at = _length;
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            file.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>Refills the buffer, retaining the bytes last supplied. Returns false at the end of the file.</summary>
    private bool Fill()
    {
        var kept = _length - _handed;
        _buffer.AsSpan(_handed, kept).CopyTo(_buffer);
        (_at, _length, _handed) = (_at - _handed, kept, 0);
        var count = file.ReadAtLeast(_buffer.AsSpan(_length), TrailerBytes, throwOnEndOfStream: false);
        _length += count;
        return count > 0;
    }

    private byte Next()
    {
        _handed = _at;
        if (_at == _length && !Fill())
            throw new InvalidDataException("its gzip stream is truncated in a header");
        return _buffer[_at++];
    }

    private void Skip(int count)
    {
        for (var i = 0; i < count; i++)
            Next();
    }

    private void SkipText()
    {
        while (Next() != 0)
        {
        }
    }
}
