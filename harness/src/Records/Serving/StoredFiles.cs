using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>Resolves request paths to files within a store, excluding symlinks and key files.</summary>
/// <param name="root">The folder of the store.</param>
internal sealed class StoredFiles(string root)
{
    /// <summary>The maximum number of entries listed per folder, since a faulty node may create millions.</summary>
    private const int MostEntries = 5_000;

    private readonly string _root = Path.GetFullPath(root);

    /// <summary>
    /// Resolves a store path. Returns null if it is missing, is a key file, or passes through <c>..</c> or a symlink.
    /// </summary>
    /// <param name="path">Relative to the store, with slashes.</param>
    public FileSystemInfo? Find(string path)
    {
        FileSystemInfo found = new DirectoryInfo(_root);
        foreach (var name in path.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            if (name is "." or ".." || name.Contains('\0', StringComparison.Ordinal) || found is not DirectoryInfo)
                return null;
            var next = Path.Combine(found.FullName, name);
            found = Directory.Exists(next) ? new DirectoryInfo(next) : new FileInfo(next);
            if (!found.Exists || !IsServed(found))
                return null;
        }

        return found;
    }

    /// <summary>Lists a folder's entries, subfolders first. Returns null if there is no such folder.</summary>
    public ImmutableArray<FileEntry>? List(string path) => Find(path) is DirectoryInfo folder
        ? [.. folder.EnumerateFileSystemInfos()
            .Take(MostEntries)
            .Where(IsServed)
            .Select(entry => new FileEntry(entry.Name, (entry as FileInfo)?.Length))
            .OrderBy(entry => entry.Size is not null)
            .ThenBy(entry => entry.Name, StringComparer.Ordinal)]
        : null;

    /// <summary>
    /// Checks that an entry is neither a symlink nor a key file, which would decrypt the run's disks.
    /// </summary>
    private static bool IsServed(FileSystemInfo entry) =>
        entry.LinkTarget is null && !(entry is FileInfo && HoldsKeys(entry.Name));

    private static bool HoldsKeys(string file) =>
        file.StartsWith(UnwrappedKeys.FileName, StringComparison.Ordinal)
        || file.Split('-', '.').Contains("kek", StringComparer.OrdinalIgnoreCase);
}
