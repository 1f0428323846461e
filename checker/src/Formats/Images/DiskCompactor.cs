using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Makes the folder of a disk smaller without losing a byte: cuts off the zeros at the end of preallocated files and,
/// on request, moves large files into an archive. <see cref="FolderImage"/> reads the result as the original.
/// </summary>
internal static class DiskCompactor
{
    private const int Page = 4096;

    /// <summary>The minimum number of trailing zero bytes worth trimming.</summary>
    private const long MinTrimmedBytes = 256 << 10;

    /// <summary>The largest file that is compressed. Larger ones may be mostly holes and would take minutes.</summary>
    private const long MaxCompressedFileSize = 1 << 30;

    /// <summary>How many bytes a disk's files would have without their trailing zeros.</summary>
    public static long MeasureTrimmed(string folder) => Walk(folder).Files.Sum(MeasureStored);

    /// <summary>Compacts a disk that no process writes to. A disk that is compacted already is restored first.</summary>
    /// <param name="compressFrom">The size from which files are moved into the archive; null for none. The node's log never is.</param>
    /// <param name="drafts">A folder for unfinished files, outside the disk and on the same file system.</param>
    /// <param name="stop">Leaves the disk uncompacted.</param>
    /// <exception cref="IOException">A file cannot be read or written. Nothing is lost.</exception>
    public static void Compact(string folder, long? compressFrom, string drafts, CancellationToken stop)
    {
        Restore(folder, drafts, stop);
        var files = Choose(folder, compressFrom);
        if (files.IsEmpty)
            return;

        var compressed = files.RemoveAll(file => !file.Compressed);
        var archive = compressed.IsEmpty ? null : Draft(drafts, stream => CompactedArchive.Write(stream, folder, compressed, stop));
        if (archive is not null)
            Verify(archive, folder, compressed);
        var manifest = Draft(drafts, new CompactedManifest(CompactedManifest.CurrentVersion, files).Write);
        stop.ThrowIfCancellationRequested();

        // Readers take the archive for a file of the node unless the manifest is there.
        File.Move(manifest, Path.Combine(folder, CompactedManifest.FileName));
        if (archive is not null)
            File.Move(archive, Path.Combine(folder, CompactedArchive.FileName));
        foreach (var file in files)
        {
            var path = Path.Combine(folder, file.Path);
            if (file.Compressed)
            {
                File.Delete(path);
                continue;
            }

            File.Move(path, path + file.Suffix);
            if (file.Stored < file.Length)
                SetLength(path + file.Suffix, file.Stored);
        }
    }

    /// <summary>Puts every file of a compacted disk back as it was. Does nothing to any other disk.</summary>
    /// <param name="drafts">A folder for unfinished files, outside the disk and on the same file system.</param>
    /// <param name="stop">Leaves the disk partly restored, and readable.</param>
    /// <exception cref="IOException">A file cannot be read or written. Nothing is lost.</exception>
    public static void Restore(string folder, string drafts, CancellationToken stop)
    {
        var (manifest, archivePath) = (Path.Combine(folder, CompactedManifest.FileName), Path.Combine(folder, CompactedArchive.FileName));
        if (!FolderImage.IsFile(manifest))
            return;

        var archive = new CompactedArchive(FolderImage.IsFile(archivePath) ? FolderImage.File(archivePath, archivePath) : null);
        foreach (var file in CompactedManifest.Read(FolderImage.File(manifest, manifest)).Files.Reverse())
        {
            stop.ThrowIfCancellationRequested();
            var path = Locate(folder, file.Path);
            var stored = File.Exists(path) ? path : Locate(folder, file.Path + file.Suffix);
            if (file.Compressed && !File.Exists(stored))
                Extract(archive, file, stored, drafts);
            if (!File.Exists(stored))
                continue;
            if (file.Stored < file.Length && new FileInfo(stored).Length == file.Stored)
                SetLength(stored, file.Length);
            if (stored != path)
                File.Move(stored, path);
        }

        File.Delete(archivePath);
        File.Delete(manifest);
    }

    private static FolderWalk Walk(string folder) => new FolderWalk(Path.GetFullPath(folder)).Run();

    private static ImmutableArray<CompactedFile> Choose(string folder, long? compressFrom)
    {
        var walk = Walk(folder);
        List<CompactedFile> files =
        [
            .. from file in walk.Files
               let mode = file.Mode ?? UnixFileMode.UserRead | UnixFileMode.UserWrite
               where mode.HasFlag(UnixFileMode.UserWrite) && File.Exists(Path.Combine(folder, file.Path))
               where !Path.Exists(Path.Combine(folder, file.Path + CompactedFile.PartSuffix))
               let stored = MeasureStored(file)
               let compressed = stored >= compressFrom && stored <= MaxCompressedFileSize && CanMove(file)
               select new CompactedFile(file.Path, file.Length, stored, mode, compressed),
        ];

        // SQLite and Pebble silently show fewer rows without their WAL, so rename all of a store's files together.
        var stores = files.Where(file => file.Compressed || file.Stored < file.Length)
            .Select(file => Path.GetDirectoryName(file.Path))
            .Where(store => Path.GetFileName(store) == DataPaths.Store)
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from file in files
               let renamed = file.Stored < file.Length || stores.Contains(Path.GetDirectoryName(file.Path))
               where renamed || file.Compressed
               select file with { Renamed = renamed },
        ];

        // The log is at the top of the folder, and the archive does not keep extended attributes.
        bool CanMove(DiskFile file) => file.Path.Contains('/', StringComparison.Ordinal)
            && !walk.Beside.Exists(beside => beside.Path.StartsWith($"{file.Path} (attribute ", StringComparison.Ordinal));
    }

    /// <summary>
    /// Returns a file's length after trimming trailing zeros. At least one zero page is kept, so that the node's tools
    /// still find the end of a log.
    /// </summary>
    private static long MeasureStored(DiskFile file)
    {
        if (file.Length < MinTrimmedBytes)
            return file.Length;
        var stored = (FindEndOfData(file) + 2 * Page - 1) / Page * Page;
        return file.Length - stored >= MinTrimmedBytes ? stored : file.Length;
    }

    private static long FindEndOfData(DiskFile file)
    {
        using var stream = file.Open();
        var buffer = new byte[1 << 16];
        foreach (var (start, end) in DataExtents.Of(stream, file.Length).Reverse())
        {
            for (var until = end; until > start; until -= buffer.Length)
            {
                var from = Math.Max(start, until - buffer.Length);
                var piece = buffer.AsSpan(0, (int)(until - from));
                stream.Position = from;
                stream.ReadExactly(piece);
                if (piece.LastIndexOfAnyExcept((byte)0) is >= 0 and var last)
                    return from + last + 1;
            }
        }

        return 0;
    }

    /// <summary>Compares the archive byte for byte with the original files, before those are deleted.</summary>
    private static void Verify(string archive, string folder, ImmutableArray<CompactedFile> files)
    {
        var (unpacked, original) = (new byte[1 << 16], new byte[1 << 16]);
        var lengths = new List<(string, long)>();
        CompactedArchive.Read(FolderImage.File(archive, archive), (name, data) =>
        {
            var path = files.First(file => file.Path + file.Suffix == name).Path;
            using var file = File.OpenRead(Path.Combine(folder, path));
            while (data.Read(unpacked) is > 0 and var count)
            {
                file.ReadExactly(original, 0, count);
                if (!unpacked.AsSpan(0, count).SequenceEqual(original.AsSpan(0, count)))
                    throw new IOException($"{file.Name} changed while it was compressed");
            }

            lengths.Add((path, file.Position));
        });
        if (!lengths.SequenceEqual(files.Select(file => (file.Path, file.Stored))))
            throw new IOException($"the archive of {folder} is incomplete");
    }

    /// <summary>
    /// Resolves a manifest path, rejecting symbolic links so that an untrusted run cannot write outside its folder.
    /// </summary>
    private static string Locate(string folder, string file)
    {
        var path = folder;
        foreach (var name in file.Split('/'))
        {
            path = Path.Combine(path, name);
            if (new FileInfo(path).LinkTarget is not null)
                throw new IOException($"{path} is a symbolic link, and files are not restored through links");
        }

        return path;
    }

    private static void Extract(CompactedArchive archive, CompactedFile file, string path, string drafts)
    {
        using var data = archive.Open(file with { Length = file.Stored });
        var draft = Draft(drafts, data.CopyTo);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(draft, file.Mode & ~(UnixFileMode.SetUser | UnixFileMode.SetGroup));
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.Move(draft, path);
    }

    private static string Draft(string drafts, Action<Stream> write)
    {
        var path = Path.Combine(drafts, Path.GetRandomFileName());
        using var stream = new FileStream(path, FileMode.CreateNew, FileAccess.Write);
        write(stream);
        stream.Flush(flushToDisk: true);
        return path;
    }

    private static void SetLength(string path, long length)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.SetLength(file, length);
    }
}
