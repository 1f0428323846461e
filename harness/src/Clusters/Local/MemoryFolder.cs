using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>
/// Keeps the nodes' folders on tmpfs while they run, so that syncs cost nothing. A link stands in the run's folder
/// meanwhile, and the files take its place at the end.
/// </summary>
internal sealed class MemoryFolder : IAsyncDisposable
{
    /// <summary>A node that fills the file system would be blamed for it.</summary>
    public const long LeastFreeBytes = 3L << 30;

    private readonly TemporaryFolder _folder;
    private readonly string _link;

    private MemoryFolder(TemporaryFolder folder, string link) => (_folder, _link) = (folder, link);

    public string Path => _folder.Path;

    /// <summary>Returns null on a machine without such a file system, or with little room in it.</summary>
    /// <param name="link">The folder that it stands for, which must not exist.</param>
    public static MemoryFolder? TryCreate(string link)
    {
        TemporaryFolder folder;
        try
        {
            if (new DriveInfo(TemporaryFolder.InMemory).AvailableFreeSpace < LeastFreeBytes)
                return null;
            folder = TemporaryFolder.CreateInMemory("nodes");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }

        Directory.CreateSymbolicLink(link, folder.Path);
        return new MemoryFolder(folder, link);
    }

    /// <summary>The nodes must have stopped. If the run's disk is full, it still has the captures.</summary>
    public async ValueTask DisposeAsync()
    {
        using var folder = _folder;
        try
        {
            Directory.Delete(_link);
            await NodeCapture.CopyAllAsync(Path, _link, pid: null, CancellationToken.None);
        }
        catch (IOException)
        {
            // What was copied stays.
        }
    }
}
