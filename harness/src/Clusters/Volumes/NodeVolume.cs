using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>
/// A node's dedicated ext4 file system on a direct-I/O loop device. Unflushed writes stay in the page cache and not in
/// the image file, so <see cref="PowerCut"/> simulates power loss by reverting to the image.
/// </summary>
/// <remarks>
/// The image and mount point are named after the owning process, and the image stays attached or mounted, so that
/// <see cref="VolumeLeftovers"/> can find orphans.
/// </remarks>
internal sealed class NodeVolume : IAsyncDisposable
{
    /// <summary>The volume size in bytes. elastickv preallocates 128 MB.</summary>
    private const long Size = 512L << 20;

    /// <summary>
    /// The ext4 journal commit interval in seconds, set high so that the timer does not persist unflushed writes.
    /// </summary>
    private const int CommitInterval = 900;

    private const string Filler = ".filler-";

    /// <summary>The smallest allocation unit, in bytes.</summary>
    private const long Block = 4096;

    private NodeVolume(string root) => Root = root;

    /// <summary>The mount point.</summary>
    public string Root { get; }

    public long FreeBytes => new DriveInfo(Root).AvailableFreeSpace;

    /// <summary>
    /// Creates the file system and bind-mounts it over the node's folders, which must exist and be empty.
    /// </summary>
    /// <param name="run">The run's folder.</param>
    /// <param name="folders">The folders to bind-mount; none if Docker mounts <see cref="Root"/> itself.</param>
    /// <exception cref="IOException">This machine cannot do it.</exception>
    public static async Task<NodeVolume> CreateAsync(string run, string node, params string[] folders)
    {
        var own = ProcessIdentity.Own;
        var mount = Path.Combine(run, "volumes", string.Create(CultureInfo.InvariantCulture, $"{VolumeLeftovers.Prefix}{own.Pid}-{own.StartTime}-{node}"));
        Directory.CreateDirectory(mount);
        var image = VolumeLeftovers.ImageOf(mount);
        await using (var file = File.Create(image))
            file.SetLength(Size);
        var volume = new NodeVolume(mount);
        try
        {
            await LoopDevice.UseAsync(image, device => volume.FormatAndMountAsync(device, folders));
            return volume;
        }
        catch
        {
            foreach (var place in folders.Append(mount))
                await VolumeLeftovers.UnmountAsync(place);
            await VolumeLeftovers.TakeDownAsync(mount);
            throw;
        }
    }

    /// <summary>Syncs the file system, so that its current contents survive a power loss.</summary>
    public Task FlushAsync() => SystemTool.RunAsync("sync", "--file-system", Root);

    /// <summary>
    /// Discards all unflushed writes, and returns whether marker files confirm the loss. Kill the node immediately
    /// before.
    /// </summary>
    public Task<bool> CutPowerAsync() => PowerCut.CutAsync(Root);

    /// <summary>
    /// Consumes all free space with preallocated files outside the node's folders. No data is written, so the host's
    /// disk is unaffected.
    /// </summary>
    public void Fill()
    {
        var files = 0;
        for (var piece = Size; piece >= Block; piece /= 2)
        {
            while (TryPreallocate(Path.Combine(Root, string.Create(CultureInfo.InvariantCulture, $"{Filler}{files}")), piece))
                files++;
        }
    }

    /// <summary>Releases the space consumed by <see cref="Fill"/>.</summary>
    public void Free()
    {
        foreach (var file in Directory.GetFiles(Root, $"{Filler}*"))
            File.Delete(file);
    }

    /// <summary>
    /// Blocks writers for the given duration by freezing the file system, which also flushes earlier writes.
    /// </summary>
    public Task StallAsync(TimeSpan duration, CancellationToken thaw) => FrozenDisk.HoldAsync(Root, duration, thaw);

    /// <summary>Removes the volume, leaving plain copies of its files in the bind-mounted folders.</summary>
    public async ValueTask DisposeAsync() => await VolumeLeftovers.TakeDownAsync(Root);

    private static bool TryPreallocate(string file, long size)
    {
        try
        {
            using var taken = new FileStream(file, new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, PreallocationSize = size });
            return true;
        }
        catch (IOException)
        {
            File.Delete(file);
            return false;
        }
    }

    /// <summary>
    /// Formats and mounts the volume. Records the bind mounts before creating them, so that orphan cleanup can find
    /// them.
    /// </summary>
    private async Task FormatAndMountAsync(string device, string[] folders)
    {
        await SystemTool.RunAsync("mkfs.ext4", "-q", "-F", "-N", "4096", "-E", "nodiscard,lazy_itable_init=0,lazy_journal_init=1", device);
        await SystemTool.RunAsync("mount", "-t", "ext4", "-o", string.Create(CultureInfo.InvariantCulture, $"noatime,commit={CommitInterval}"), device, Root);
        await File.WriteAllLinesAsync(VolumeLeftovers.BindListOf(Root), folders);
        await PowerCut.PrepareAsync(Root);
        foreach (var folder in folders)
            await SystemTool.RunAsync("mount", "--bind", Directory.CreateDirectory(Path.Combine(Root, Path.GetFileName(folder))).FullName, folder);
        await FlushAsync();
    }
}
