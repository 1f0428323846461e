using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Images.Tar;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Builds disk images from a POSIX or GNU tar stream (plain, gzip, xz or zstd). Files are extracted sparsely to a
/// private folder, never under their archive names, and deleted on disposal.
/// </summary>
internal sealed class TarImage : IDisposable
{
    public const int MaximumFiles = 1_000_000;

    private const int PageSize = 4096;
    private readonly DirectoryInfo _spill = Directory.CreateTempSubdirectory("disk-image-");
    private readonly List<DiskFile> _files = [];
    private readonly Dictionary<string, DiskFile> _byPath = new(StringComparer.Ordinal);

    private TarImage()
    {
    }

    public ImmutableArray<DiskFile> Files => [.. _files];

    /// <inheritdoc cref="DiskImage.Beside"/>
    public ImmutableArray<DiskFile> Beside { get; private set; } = [];

    /// <inheritdoc cref="DiskImage.Unseen"/>
    public ImmutableArray<string> Unseen { get; private set; } = [];

    /// <summary>Checks whether the bytes start with a compression header or a valid tar header.</summary>
    public static bool Begins(ReadOnlySpan<byte> head) =>
        UnpackedArchive.CompressionOf(head) is not null || TarHeader.IsHeader(head);

    /// <summary>Reads a whole archive; its compression is recognised.</summary>
    /// <param name="archive">The archive, read to its end and closed.</param>
    /// <param name="maximumBytes">The most bytes, zeros not counted, that may be spilled.</param>
    /// <exception cref="InvalidDataException">The archive is damaged, or larger than the limit.</exception>
    public static TarImage Read(Stream archive, long maximumBytes = 64L << 30) =>
        Unpack(archive, maximumBytes, unpackedBytes: null);

    /// <summary>Reads a whole archive, and refuses it as soon as a header shows that it is too large.</summary>
    /// <param name="archive">The archive, read to its end and closed.</param>
    /// <param name="unpackedBytes">The limit; null for 8 GiB with xz and zstd, and 64 GiB otherwise.</param>
    /// <exception cref="InvalidDataException">
    /// The archive is damaged, or too large: then the cause is an <see cref="OverflowException"/>.
    /// </exception>
    public static TarImage ReadUpTo(Stream archive, long? unpackedBytes) =>
        Unpack(archive, long.MaxValue, unpackedBytes);

    private static TarImage Unpack(Stream archive, long maximumBytes, long? unpackedBytes)
    {
        var image = new TarImage();
        try
        {
            image.Spill(archive, maximumBytes, unpackedBytes);
            image.ExpandCompactedDisks();
            return image;
        }
        catch
        {
            image.Dispose();
            throw;
        }
    }

    /// <summary>The image of one node: the files below <paramref name="folder"/> of the archive, or all of them.</summary>
    public DiskImage Image(string node, string label, string folder = "")
    {
        var prefix = folder.Length == 0 ? "" : folder.TrimEnd('/') + "/";
        return new DiskImage(node, label, Below(prefix, _files)) { Beside = Below(prefix, Beside), Unseen = [.. Unseen.Where(unseen => unseen.StartsWith(prefix, StringComparison.Ordinal))] };
    }

    public void Dispose()
    {
        if (_spill.Exists)
            _spill.Delete(recursive: true);
    }

    private static ImmutableArray<DiskFile> Below(string prefix, IEnumerable<DiskFile> files) =>
        [.. files.Where(file => file.Path.StartsWith(prefix, StringComparison.Ordinal)).Select(file => file with { Path = file.Path[prefix.Length..] })];

    private void Spill(Stream archive, long maximumBytes, long? unpackedBytes)
    {
        using var buffered = new BufferedStream(archive, 1 << 16);
        using var plain = new UnpackedArchive(buffered, unpackedBytes);
        var tar = new TarWalk(plain);
        var left = maximumBytes;
        while (tar.Next() is { } member)
        {
            if (_files.Count == MaximumFiles)
                throw new InvalidDataException($"the archive holds more than {MaximumFiles} files");
            plain.Expect(member.Extents.Sum(extent => extent.Length));
            var file = member.LinkTo is { } target ? Linked(member, target) : SpillOne(tar, member, ref left);
            _files.Add(file);
            _byPath[file.Path] = file;
        }

        // The checksum of a compressed stream is at its end.
        plain.CopyTo(Stream.Null);

        // Folder names already appear in their files' paths.
        var folders = _files.SelectMany(file => Enumerable.Range(0, file.Path.Length).Where(i => file.Path[i] == '/').Select(i => file.Path[..i])).ToHashSet(StringComparer.Ordinal);
        Beside =
        [
            .. tar.Beside.Select(beside => DiskFile.Of(Normalise(beside.Name), beside.Content))
                .Where(beside => beside.Path.Length > 0 && !(beside.Length == 0 && folders.Contains(beside.Path))),
        ];
        Unseen = [.. tar.Links.Where(link => !LeadsInside(link)).Select(link =>
            $"{Normalise(link.Name)} is a link to {link.Target}, which is not in the archive: pass that path as well")];
    }

    private void ExpandCompactedDisks()
    {
        var whole = CompactedDisk.Expand(new DiskImage("", "", Files) { Beside = Beside, Unseen = Unseen });
        _files.Clear();
        _files.AddRange(whole.Files);
        (Beside, Unseen) = (whole.Beside, whole.Unseen);
    }

    private DiskFile SpillOne(TarWalk tar, TarMember member, ref long left)
    {
        var path = System.IO.Path.Combine(_spill.FullName, _files.Count.ToString("x8", provider: null));
        try
        {
            using var target = new FileStream(path, FileMode.CreateNew, FileAccess.Write, FileShare.None, bufferSize: 0);
            foreach (var extent in member.Extents)
                CopySparse(tar, extent, target, ref left);
            target.SetLength(member.Length);
        }
        catch (ArgumentOutOfRangeException exception)
        {
            throw new InvalidDataException("a sparse file in the archive is longer than this file system allows", exception);
        }

        return FolderImage.File(Normalise(member.Name), path) with { Mode = member.Mode };
    }

    /// <summary>
    /// Resolves a hard link to an earlier file. If the target is not in the archive, opening the result throws.
    /// </summary>
    private DiskFile Linked(TarMember member, string target)
    {
        var name = Normalise(target);
        return _byPath.TryGetValue(name, out var linked)
            ? linked with { Path = Normalise(member.Name) }
            : new DiskFile(Normalise(member.Name), 1, () => throw new IOException(
                $"it is a link to {name}, which is not in the archive"));
    }

    private static void CopySparse(TarWalk source, TarExtent extent, FileStream target, ref long left)
    {
        var page = new byte[PageSize];
        var end = extent.Offset + extent.Length;
        for (var position = extent.Offset; position < end;)
        {
            var bytes = page.AsSpan(0, source.Read(page.AsSpan(0, (int)Math.Min(PageSize, end - position))));
            if (bytes.ContainsAnyExcept((byte)0))
            {
                if ((left -= bytes.Length) < 0)
                    throw new InvalidDataException("the archive exceeds the size limit");
                target.Position = position;
                target.Write(bytes);
            }

            position += bytes.Length;
        }
    }

    private bool LeadsInside((string Name, string Target) link)
    {
        if (link.Name.Contains('\0') || link.Target.Contains('\0'))
            return false;
        var folder = "/" + Normalise(link.Name);
        var target = System.IO.Path.GetFullPath(link.Target, folder[..Math.Max(1, folder.LastIndexOf('/'))]).TrimStart('/');
        return _files.Exists(file => file.Path == target || file.Path.StartsWith(target + "/", StringComparison.Ordinal));
    }

    private static string Normalise(string name)
    {
        var parts = name.Split('/', '\\').Where(part => part.Length > 0 && part is not ("." or ".."));
        return string.Join('/', parts);
    }
}
