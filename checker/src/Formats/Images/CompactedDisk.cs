namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Presents a disk compacted by <see cref="DiskCompactor"/> in its original form. Files still in place take precedence
/// over archived copies, so an interrupted compaction reads the same.
/// </summary>
internal static class CompactedDisk
{
    /// <summary>Expands the image of a folder that may contain compacted disks or lie inside one.</summary>
    public static DiskImage Expand(DiskImage image, string folder)
    {
        for (var above = Directory.GetParent(Path.TrimEndingDirectorySeparator(folder)); above is not null; above = above.Parent)
        {
            if (Find(above, CompactedManifest.FileName) is { } manifest)
            {
                var inside = Path.TrimEndingDirectorySeparator(Path.GetRelativePath(above.FullName, folder)).Replace('\\', '/') + "/";
                return Expand(image, manifest, Find(above, CompactedArchive.FileName), path =>
                    path.StartsWith(inside, StringComparison.Ordinal) ? path[inside.Length..] : null);
            }
        }

        return Expand(image);
    }

    /// <summary>The image with every compacted disk in it expanded.</summary>
    public static DiskImage Expand(DiskImage image)
    {
        foreach (var manifest in image.Files.Where(file => file.Name == CompactedManifest.FileName))
        {
            var prefix = manifest.Path[..(manifest.Path.LastIndexOf('/') + 1)];
            var archive = image.Files.FirstOrDefault(file => file.Path == prefix + CompactedArchive.FileName);
            var rest = image with { Files = image.Files.RemoveAll(file => file == manifest || file == archive) };
            image = Expand(rest, manifest, archive, path => prefix + path);
        }

        return image;
    }

    private static DiskFile? Find(DirectoryInfo folder, string name) =>
        Path.Combine(folder.FullName, name) is var path && FolderImage.IsFile(path) ? FolderImage.File(name, path) : null;

    /// <param name="locate">Maps a manifest path to an image path, or to null if it is outside the image.</param>
    private static DiskImage Expand(DiskImage image, DiskFile manifest, DiskFile? archiveFile, Func<string, string?> locate)
    {
        CompactedManifest listed;
        try
        {
            listed = CompactedManifest.Read(manifest);
        }
        catch (IOException e)
        {
            return image with { Unseen = image.Unseen.Add(e.Message) };
        }

        var archive = new CompactedArchive(archiveFile);
        var files = image.Files.ToList();
        foreach (var file in listed.Files)
        {
            if (locate(file.Path) is not { } path)
                continue;
            var place = files.FindIndex(found => found.Path == path || found.Path == path + file.Suffix);
            if (place >= 0)
                files[place] = Pad(files[place] with { Path = path }, file);
            else if (file.Compressed)
                files.Add(new DiskFile(path, file.Length, () => archive.Open(file)) { Mode = file.Mode });
        }

        // A folder whose files are all in the archive was not empty.
        var beside = image.Beside.RemoveAll(entry =>
            entry.Length == 0 && files.Exists(file => file.Path.StartsWith(entry.Path + "/", StringComparison.Ordinal)));
        return image with { Files = [.. files.OrderBy(file => file.Path, StringComparer.Ordinal)], Beside = beside };
    }

    /// <summary>
    /// Restores a file's trailing zeros if it has the trimmed length. Otherwise it is untrimmed or modified, and is
    /// returned unchanged.
    /// </summary>
    private static DiskFile Pad(DiskFile found, CompactedFile file)
    {
        return found.Length == file.Stored ? found with { Length = file.Length, Open = Open } : found;

        Stream Open()
        {
            var stream = found.Open();
            return stream is FileStream opened
                ? new PaddedStream(opened.SafeFileHandle, 0, file.Stored, file.Length, opened)
                : stream;
        }
    }
}
