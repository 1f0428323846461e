namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>Builds disk images from a live node's directories or a copy of them.</summary>
public static class FolderImage
{
    /// <summary>
    /// Creates a disk image of the regular files below <paramref name="folder"/>. Symbolic links are listed but not
    /// followed.
    /// </summary>
    /// <exception cref="IOException">The folder itself cannot be listed.</exception>
    public static DiskImage Read(string node, string label, string folder)
    {
        var root = System.IO.Path.GetFullPath(folder);
        var walk = new FolderWalk(root).Run();
        var image = new DiskImage(node, label, [.. walk.Files]) { Beside = [.. walk.Beside], Unseen = [.. walk.Unseen] };
        return CompactedDisk.Expand(image, root);
    }

    /// <summary>Checks whether a path is an existing regular file, rather than a pipe, socket or device.</summary>
    public static bool IsFile(string path) => System.IO.File.Exists(path) && FileStatus.IsRegular(path);

    /// <summary>Wraps a file on disk as an image file named <paramref name="path"/>.</summary>
    public static DiskFile File(string path, string fileSystemPath)
    {
        var info = new FileInfo(fileSystemPath);
        return new DiskFile(path, info.Length, () => OpenShared(fileSystemPath))
        {
            Mode = OperatingSystem.IsWindows() ? null : info.UnixFileMode,
        };
    }

    /// <summary>
    /// Opens a file without blocking a node's writes, and unbuffered because checkers read large blocks.
    /// </summary>
    private static FileStream OpenShared(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
}
