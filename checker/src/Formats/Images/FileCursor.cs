namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Reads a disk image file sequentially. Reads are limited to the remaining length and <see cref="MaximumPiece"/>, so a
/// corrupt length field cannot force a huge allocation.
/// </summary>
internal sealed class FileCursor : IDisposable
{
    /// <summary>The largest single read, in bytes. No supported format needs more.</summary>
    public const int MaximumPiece = 64 << 20;

    private readonly Stream _file;
    private readonly BufferedStream _stream;
    private readonly long _length;

    /// <exception cref="IOException">The file cannot be opened.</exception>
    public FileCursor(DiskFile file)
    {
        _file = file.Open();
        _stream = new BufferedStream(_file, (int)Math.Clamp(file.Length, 1 << 10, 1 << 16));
        _length = _stream.CanSeek ? _stream.Length : file.Length;
    }

    public long Position { get; private set; }

    public long Left => _length - Position;

    /// <summary>
    /// Reads exactly <c>count</c> bytes. Returns false if that exceeds the rest of the file or the size limit.
    /// </summary>
    public bool TryRead(long count, out byte[] bytes)
    {
        bytes = [];
        if (count < 0 || count > Left || count > MaximumPiece)
            return false;
        bytes = new byte[count];
        return TryFill(bytes);
    }

    /// <summary>Fills the buffer. Returns false if the file ends first.</summary>
    public bool TryFill(Span<byte> bytes)
    {
        var read = _stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        Position += read;
        return read == bytes.Length;
    }

    /// <summary>
    /// Consumes the rest of the file to check that it is all zeros. Holes, which make up most of a preallocated log
    /// segment, are skipped.
    /// </summary>
    public bool OnlyZerosLeft()
    {
        Span<byte> buffer = stackalloc byte[1 << 14];
        foreach (var (start, end) in DataExtents.Of(_file, _length, Position))
        {
            if (start > Position)
                _stream.Position = Position = start;
            while (Position < end && _stream.Read(buffer) is > 0 and var read)
            {
                Position += read;
                if (buffer[..read].ContainsAnyExcept((byte)0))
                    return false;
            }
        }

        return true;
    }

    public void Dispose() => _stream.Dispose();
}
