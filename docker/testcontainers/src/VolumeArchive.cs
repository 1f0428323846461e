using System.Formats.Tar;
using System.IO.Compression;

namespace Testcontainers.Elastickv;

/// <summary>
/// Builds a gzipped tar archive with owners and modes for upload to Docker. Compression matters because 64 MB log
/// segments are mostly zeros.
/// </summary>
internal sealed class VolumeArchive(ImageUser owner) : IDisposable
{
    private const UnixFileMode FolderMode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly MemoryStream _stream = new();
    private TarWriter? _writer;

    private TarWriter Writer => _writer ??= new TarWriter(new GZipStream(_stream, CompressionLevel.Fastest, leaveOpen: true), TarEntryFormat.Gnu);

    /// <summary>Adds a folder with mode 0700.</summary>
    public VolumeArchive Folder(string path)
    {
        Writer.WriteEntry(Owned(new GnuTarEntry(TarEntryType.Directory, path) { Mode = FolderMode }));
        return this;
    }

    /// <summary>Adds a named pipe with mode 0600.</summary>
    public VolumeArchive Pipe(string path)
    {
        Writer.WriteEntry(Owned(new GnuTarEntry(TarEntryType.Fifo, path) { Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite }));
        return this;
    }

    public VolumeArchive Link(string path, string target)
    {
        Writer.WriteEntry(Owned(new GnuTarEntry(TarEntryType.SymbolicLink, path) { LinkName = target }));
        return this;
    }

    public VolumeArchive File(string path, byte[] content, UnixFileMode mode)
    {
        using var data = new MemoryStream(content);
        return File(path, data, mode);
    }

    /// <param name="content">A seekable stream.</param>
    public VolumeArchive File(string path, Stream content, UnixFileMode mode)
    {
        Writer.WriteEntry(Owned(new GnuTarEntry(TarEntryType.RegularFile, path) { Mode = mode, DataStream = content }));
        return this;
    }

    /// <summary>Completes the archive and returns it, positioned at the start.</summary>
    public Stream Finish()
    {
        _writer?.Dispose();
        _writer = null;
        _stream.Position = 0;
        return _stream;
    }

    public void Dispose()
    {
        _writer?.Dispose();
        _stream.Dispose();
    }

    private GnuTarEntry Owned(GnuTarEntry entry)
    {
        (entry.Uid, entry.Gid) = (owner.Uid, owner.Gid);
        return entry;
    }
}
