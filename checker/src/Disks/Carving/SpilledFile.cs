using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>Decompressed data that can be read at any offset. It moves to a temporary file once it is large.</summary>
internal sealed class SpilledFile : IDisposable
{
    private const int MemoryBytes = 4 << 20;

    private Stream _bytes = new MemoryStream();

    /// <exception cref="IOException">The temporary file cannot be written.</exception>
    public void Add(ReadOnlySpan<byte> bytes)
    {
        if (_bytes is MemoryStream { Length: >= MemoryBytes } memory)
        {
            // Deleted at once, so that not even a kill leaves it behind.
            var path = Path.GetTempFileName();
            _bytes = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
            File.Delete(path);
            memory.WriteTo(_bytes);
        }

        _bytes.Write(bytes);
    }

    /// <summary>Returns what was added, valid until this is disposed of.</summary>
    public DiskFile AsFile() => _bytes is FileStream { Length: var length } file
        ? new DiskFile("", length, () => new PaddedStream(file.SafeFileHandle, 0, length, length, owner: null))
        : DiskFile.Of("", ((MemoryStream)_bytes).ToArray());

    public void Dispose() => _bytes.Dispose();
}
