using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Recursively collects a folder's regular files and file system metadata, and lists what it cannot inspect. Links,
/// pipes, sockets and devices are never opened.
/// </summary>
internal sealed class FolderWalk(string root)
{
    /// <summary>PATH_MAX without the zero at its end, in bytes.</summary>
    private const int LongestPath = 4095;

    public List<DiskFile> Files { get; } = [];

    /// <summary>File system metadata, such as link targets and extended attributes, as small pseudo-files.</summary>
    public List<DiskFile> Beside { get; } = [];

    /// <summary>Descriptions of the paths that could not be inspected, with reasons.</summary>
    public List<string> Unseen { get; } = [];

    /// <exception cref="IOException">The folder itself cannot be listed.</exception>
    /// <exception cref="UnauthorizedAccessException">A folder may not be listed.</exception>
    public FolderWalk Run()
    {
        var folders = new Stack<string>([root]);
        while (folders.TryPop(out var folder))
        {
            try
            {
                Visit(folder, folders);
            }
            catch (DirectoryNotFoundException) when (folder != root)
            {
                Unseen.Add($"{NameOf(folder)}: the folder disappeared while it was being read");
            }
        }

        Files.Sort((one, other) => string.CompareOrdinal(one.Path, other.Path));
        return this;
    }

    private void Visit(string folder, Stack<string> folders)
    {
        var isEmpty = true;
        foreach (var entry in new DirectoryInfo(folder).EnumerateFileSystemInfos())
        {
            isEmpty = false;
            if (entry.FullName.Length == 0 || Encoding.UTF8.GetByteCount(entry.FullName) > LongestPath)
            {
                Unseen.Add($"{Shorten(NameOf(folder))}: the paths below it are too long for this system");
                return;
            }

            var name = NameOf(entry.FullName);
            Beside.AddRange(ExtendedAttributes.Of(entry.FullName, name));
            if (entry.LinkTarget is { } target)
                AddLink(entry, name, target);
            else if (entry is DirectoryInfo)
                folders.Push(entry.FullName);
            else if (FileStatus.IsRegular(entry.FullName))
                Files.Add(FolderImage.File(name, entry.FullName));
            else
                Beside.Add(DiskFile.Of(name, []));
        }

        if (isEmpty && folder != root)
            Beside.Add(DiskFile.Of(NameOf(folder), []));
    }

    /// <summary>
    /// Records a symbolic link's target text, and reports the link as uninspected if it points outside the root.
    /// </summary>
    private void AddLink(FileSystemInfo link, string name, string target)
    {
        Beside.Add(DiskFile.Of(name, Encoding.UTF8.GetBytes(target)));
        var leadsTo = Path.GetFullPath(target, Path.GetDirectoryName(link.FullName)!);
        if (!leadsTo.StartsWith(root.TrimEnd('/') + "/", StringComparison.Ordinal))
            Unseen.Add($"{name} is a link to {target}, which is outside the folder: pass that path as well");
    }

    private string NameOf(string path) => Path.GetRelativePath(root, path).Replace('\\', '/');

    private static string Shorten(string name) => name.Length <= 100 ? name : $"{name[..100]}… ({name.Length} characters)";
}
