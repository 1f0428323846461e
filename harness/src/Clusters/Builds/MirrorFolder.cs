using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Builds;

/// <summary>
/// A temporary likeness of the file system, made of symbolic links, in which single files can be replaced. A program
/// in it finds the same files beside and above itself as at its real path.
/// </summary>
internal sealed class MirrorFolder : IDisposable
{
    private readonly TemporaryFolder _root = TemporaryFolder.Create("build");
    private readonly HashSet<string> _mirrored = new(StringComparer.Ordinal);

    /// <summary>Returns the place of a full path in the mirror, with nothing at it.</summary>
    public string Vacate(string path)
    {
        if (Path.GetDirectoryName(path) is not { } folder)
            return _root.Path;
        if (_mirrored.Add(folder))
        {
            Directory.CreateDirectory(Vacate(folder));
            var all = new EnumerationOptions { AttributesToSkip = FileAttributes.None };
            foreach (var entry in Directory.Exists(folder) ? Directory.GetFileSystemEntries(folder, "*", all) : [])
                File.CreateSymbolicLink(_root.Path + entry, entry);
        }

        // The folders above it are real ones by now, so this cannot reach the original.
        File.Delete(_root.Path + path);
        return _root.Path + path;
    }

    public void Dispose() => _root.Dispose();
}
