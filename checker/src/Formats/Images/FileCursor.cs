namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Reads a file of a disk image from its beginning, piece by piece. A piece is never larger than what is left of the file or
/// <see cref="MaximumPiece"/>, so a hostile length costs no memory.
/// </summary>
internal sealed class FileCursor : IDisposable
{
    /// <summary>Larger pieces are not read: no format here has them.</summary>
    public const int MaximumPiece = 64 << 20;

    private readonly Stream _file;
    private readonly BufferedStream _stream;
    private readonly long _length;

    /// <exception cref="IOException">The file cannot be opened.</exception>
    public FileCursor(DiskFile file)
    {
        _file = file.Open();
        _stream = new BufferedStream(_file, 1 << 16);
        _length = _stream.CanSeek ? _stream.Length : file.Length;
    }

    /// <summary>Where the next byte stands in the file.</summary>
    public long Position { get; private set; }

    /// <summary>How much is left.</summary>
    public long Left => _length - Position;

    /// <summary>Reads exactly so many bytes, or none.</summary>
    public bool TryRead(long count, out byte[] bytes)
    {
        bytes = [];
        if (count < 0 || count > Left || count > MaximumPiece)
            return false;
        bytes = new byte[count];
        return TryFill(bytes);
    }

    /// <summary>Reads as many bytes as fit; false if the file ends before.</summary>
    public bool TryFill(Span<byte> bytes)
    {
        var read = _stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        Position += read;
        return read == bytes.Length;
    }

    /// <summary>Whether nothing but zeros is left; goes to the end. What was preallocated and never written is not read: each of a log's segments is mostly that.</summary>
    public bool OnlyZerosLeft()
    {
        var buffer = new byte[1 << 16];
        foreach (var (start, end) in DataExtents.Of(_file, _length, Position))
        {
            if (start > Position)
                _stream.Position = Position = start;
            while (Position < end && _stream.Read(buffer) is > 0 and var read)
            {
                Position += read;
                if (buffer.AsSpan(0, read).ContainsAnyExcept((byte)0))
                    return false;
            }
        }

        return true;
    }

    public void Dispose() => _stream.Dispose();
}
