namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>A FIFO byte buffer that spills to a temporary file beyond 16 MiB.</summary>
internal sealed class SpillStore : IDisposable
{
    private const int MaxBytesInMemory = 16 << 20;

    private Stream _bytes = new MemoryStream();
    private long _first;

    public long Length => _bytes.Length - _first;

    public void Add(ReadOnlySpan<byte> bytes)
    {
        if (_bytes is MemoryStream && _bytes.Length + bytes.Length > MaxBytesInMemory)
            Spill();
        _bytes.Position = _bytes.Length;
        _bytes.Write(bytes);
    }

    /// <summary>Copies buffered bytes from an offset without consuming them.</summary>
    public int Read(long position, Span<byte> target)
    {
        _bytes.Position = _first + position;
        return _bytes.Read(target);
    }

    /// <summary>Consumes bytes from the front of the buffer, and returns their count.</summary>
    public int Take(Span<byte> target)
    {
        var taken = Length == 0 ? 0 : Read(0, target);
        _first += taken;
        if (Length == 0 && _first > 0)
        {
            _bytes.SetLength(0);
            _first = 0;
        }

        return taken;
    }

    public void Dispose() => _bytes.Dispose();

    private void Spill()
    {
        var file = new FileStream(
            Path.Combine(Path.GetTempPath(), $"unpacked-{Guid.NewGuid():n}"), FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None, 1 << 16, FileOptions.DeleteOnClose);
        _bytes.Position = 0;
        _bytes.CopyTo(file);
        _bytes.Dispose();
        _bytes = file;
    }
}
