using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>The files of a store's runs, and nothing else of the machine.</summary>
/// <param name="root">The folder of the store.</param>
internal sealed class StoredFiles(string root)
{
    /// <summary>A folder of a node that went wild may have millions.</summary>
    private const int MostEntries = 5_000;

    private readonly string _root = Path.GetFullPath(root);

    /// <summary>Finds a file or folder of a run; null if there is none, or if the way to it leads through a link, which may lead anywhere.</summary>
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

    /// <summary>What a folder holds, folders first; null if there is no such folder.</summary>
    public ImmutableArray<FileEntry>? List(string path) => Find(path) is DirectoryInfo folder
        ? [.. folder.EnumerateFileSystemInfos()
            .Take(MostEntries)
            .Where(IsServed)
            .Select(entry => new FileEntry(entry.Name, (entry as FileInfo)?.Length))
            .OrderBy(entry => entry.Size is not null)
            .ThenBy(entry => entry.Name, StringComparer.Ordinal)]
        : null;

    /// <summary>Links are not served, and neither are keys: with one, every disk of the run can be read.</summary>
    private static bool IsServed(FileSystemInfo entry) =>
        entry.LinkTarget is null && !(entry is FileInfo && HoldsKeys(entry.Name));

    private static bool HoldsKeys(string file) =>
        file.StartsWith(UnwrappedKeys.FileName, StringComparison.Ordinal)
        || file.Split('-', '.').Contains("kek", StringComparer.OrdinalIgnoreCase);
}
