using System.Formats.Tar;
using System.IO.Compression;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// The large files of a compacted disk, as one tar archive compressed with zstd. A log, a store and its snapshots
/// repeat each other, so they are much smaller together than one by one.
/// </summary>
/// <param name="archive">The archive; null if it is missing.</param>
internal sealed class CompactedArchive(DiskFile? archive)
{
    public const string FileName = "jepsen-disk.tar.zst";

    private const int Level = 3;

    /// <summary>The exponent of the zstd window: 32 MiB, which covers a default run's disk.</summary>
    private const int WindowLog = 25;

    private const int BufferSize = 1 << 18;

    /// <summary>The lazily unpacked contents, in a temporary file that is closed on garbage collection.</summary>
    private readonly Lazy<(SafeFileHandle File, Dictionary<string, (long Start, long Length)> Places)> _unpacked =
        new(() => Unpack(archive ?? throw new IOException($"{FileName} is missing")));

    /// <summary>Writes the archive, omitting each file's trimmed trailing zeros.</summary>
    public static void Write(Stream target, string folder, IEnumerable<CompactedFile> files, CancellationToken stop)
    {
        var options = new ZstandardCompressionOptions
        {
            Quality = Level,
            WindowLog2 = WindowLog,
            EnableLongDistanceMatching = true,
            AppendChecksum = true,
        };
        using var compressed = new ZstandardStream(target, options, leaveOpen: true);
        using var tar = new TarWriter(compressed, TarEntryFormat.Gnu, leaveOpen: true);
        foreach (var file in files)
        {
            stop.ThrowIfCancellationRequested();
            var path = Path.Combine(folder, file.Path);
            using var handle = File.OpenHandle(path);
            using var data = new PaddedStream(handle, 0, file.Stored, file.Stored, owner: null);
            tar.WriteEntry(new GnuTarEntry(TarEntryType.RegularFile, file.Path + file.Suffix)
            {
                Mode = file.Mode,
                ModificationTime = new DateTimeOffset(File.GetLastWriteTimeUtc(path)),
                DataStream = data,
            });
        }
    }

    /// <summary>Decompresses a whole archive, which also verifies its checksum.</summary>
    /// <param name="read">Gets the path and the content of each file.</param>
    /// <exception cref="IOException">The archive cannot be read or is damaged.</exception>
    public static void Read(DiskFile archive, Action<string, Stream> read)
    {
        try
        {
            using var plain = ZstdStreams.Open(archive.Open());
            using var tar = new TarReader(plain, leaveOpen: true);
            while (tar.GetNextEntry() is { } entry)
                read(entry.Name, entry.DataStream ?? Stream.Null);
            plain.CopyTo(Stream.Null);
        }
        catch (Exception e) when (e is InvalidDataException or EndOfStreamException
            or FormatException or OverflowException)
        {
            throw new IOException($"{archive.Path} is damaged: {e.Message}", e);
        }
    }

    /// <summary>Opens a file with its original length.</summary>
    /// <exception cref="IOException">The archive is missing or damaged, or lacks the file.</exception>
    public Stream Open(CompactedFile file)
    {
        var (handle, places) = _unpacked.Value;
        return places.TryGetValue(file.Path + file.Suffix, out var place) && place.Length == file.Stored
            ? new PaddedStream(handle, place.Start, place.Length, file.Length, owner: null)
            : throw new IOException($"{FileName} does not hold {file.Path}");
    }

    private static (SafeFileHandle, Dictionary<string, (long Start, long Length)>) Unpack(DiskFile archive)
    {
        var spill = CreateTemporaryFile();
        var places = new Dictionary<string, (long Start, long Length)>(StringComparer.Ordinal);
        var buffer = new byte[BufferSize];
        var end = 0L;
        try
        {
            Read(archive, (path, data) =>
            {
                var start = end;
                while (data.Read(buffer) is > 0 and var count)
                {
                    RandomAccess.Write(spill, buffer.AsSpan(0, count), end);
                    end += count;
                }

                places[path] = (start, end - start);
            });
            return (spill, places);
        }
        catch
        {
            spill.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Creates a temporary file and unlinks it while open, so that even a killed process leaves nothing behind.
    /// </summary>
    private static SafeFileHandle CreateTemporaryFile()
    {
        var path = Path.GetTempFileName();
        try
        {
            return File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete);
        }
        finally
        {
            File.Delete(path);
        }
    }
}
