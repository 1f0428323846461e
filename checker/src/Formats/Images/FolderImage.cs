namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>Disk images from folders of the file system: a live node's directories or a copy of them.</summary>
public static class FolderImage
{
    /// <summary>Every regular file below <paramref name="folder"/>. Symbolic links are not followed, but listed.</summary>
    /// <exception cref="IOException">The folder itself cannot be listed.</exception>
    public static DiskImage Read(string node, string label, string folder)
    {
        var root = System.IO.Path.GetFullPath(folder);
        var walk = new FolderWalk(root).Run();
        var image = new DiskImage(node, label, [.. walk.Files]) { Beside = [.. walk.Beside], Unseen = [.. walk.Unseen] };
        return CompactedDisk.Expand(image, root);
    }

    /// <summary>Whether a path names a regular file, and not a pipe, a socket or a device, which reading might never end at.</summary>
    public static bool IsFile(string path) => System.IO.File.Exists(path) && FileStatus.IsRegular(path);

    /// <summary>One file of the file system, to stand in an image as <paramref name="path"/>.</summary>
    public static DiskFile File(string path, string fileSystemPath)
    {
        var info = new FileInfo(fileSystemPath);
        return new DiskFile(path, info.Length, () => OpenShared(fileSystemPath))
        {
            Mode = OperatingSystem.IsWindows() ? null : info.UnixFileMode,
        };
    }

    /// <summary>Opens without hindering a node that still writes, and without a buffer of its own: checkers read in large pieces.</summary>
    private static FileStream OpenShared(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
}
