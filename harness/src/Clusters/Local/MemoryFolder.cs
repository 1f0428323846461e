using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>
/// Keeps the nodes' folders on tmpfs to make syncs cheap. The run folder holds a symlink, which disposal replaces with
/// the files.
/// </summary>
internal sealed class MemoryFolder : IAsyncDisposable
{
    /// <summary>
    /// The minimum free space for using tmpfs, so that running out of it is not reported as a node failure.
    /// </summary>
    public const long MinFreeBytes = 3L << 30;

    private readonly TemporaryFolder _folder;
    private readonly string _link;

    private MemoryFolder(TemporaryFolder folder, string link) => (_folder, _link) = (folder, link);

    public string Path => _folder.Path;

    /// <summary>
    /// Creates the tmpfs folder and a symlink to it. Returns null if tmpfs is unavailable or too small.
    /// </summary>
    /// <param name="link">The path of the symlink, which must not exist.</param>
    public static MemoryFolder? TryCreate(string link)
    {
        TemporaryFolder folder;
        try
        {
            if (new DriveInfo(TemporaryFolder.InMemory).AvailableFreeSpace < MinFreeBytes)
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

    /// <summary>
    /// Copies the stopped nodes' files to the run folder. Ignores I/O errors such as a full disk, since the captures
    /// are already saved.
    /// </summary>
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
