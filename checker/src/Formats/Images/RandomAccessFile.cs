namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>Reads byte ranges of a disk image file at arbitrary offsets.</summary>
internal sealed class RandomAccessFile : IDisposable
{
    private readonly Stream _stream;

    /// <exception cref="IOException">The file cannot be opened or is not seekable.</exception>
    public RandomAccessFile(DiskFile file)
    {
        File = file;
        _stream = file.Open();
        if (!_stream.CanSeek)
        {
            _stream.Dispose();
            throw new IOException("it is not seekable");
        }

        Length = _stream.Length;
    }

    public DiskFile File { get; }

    public long Length { get; }

    /// <summary>
    /// Reads exactly <c>count</c> bytes at an offset. Returns false if the range is outside the file or too large.
    /// </summary>
    public bool TryRead(long offset, long count, out byte[] bytes)
    {
        bytes = [];
        if (offset < 0 || count < 0 || count > FileCursor.MaximumPiece || offset > Length - count)
            return false;
        bytes = new byte[count];
        _stream.Position = offset;
        return _stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false) == bytes.Length;
    }

    public void Dispose() => _stream.Dispose();
}
