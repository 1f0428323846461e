using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>
/// The disk of one node as a file system of its own, in an image file behind a loop device with direct I/O: what the node has not flushed is in this machine's memory and
/// not in the file. To cut the power means to go on with the file as it is at that moment, see <see cref="PowerCut"/>.
/// </summary>
/// <remarks>
/// The names of image and mount point tell whose they are, and the image always is a device or mounted, so that what a killed suite leaves is found and removed; see
/// <see cref="VolumeLeftovers"/>.
/// </remarks>
internal sealed class NodeVolume : IAsyncDisposable
{
    /// <summary>The real node preallocates 128 MB.</summary>
    private const long Size = 512L << 20;

    /// <summary>Nothing but the node's own flushes may write its changes down: the journal's timer must not, in seconds.</summary>
    private const int CommitInterval = 900;

    private const string Filler = ".filler-";

    /// <summary>A smaller piece of disk than this no file can have.</summary>
    private const long Block = 4096;

    private NodeVolume(string root) => Root = root;

    /// <summary>Where it is mounted.</summary>
    public string Root { get; }

    public long FreeBytes => new DriveInfo(Root).AvailableFreeSpace;

    /// <summary>Makes the file system and shows its folders where the node has its own, which must be there and empty.</summary>
    /// <param name="run">The run's folder.</param>
    /// <param name="node">The node's id.</param>
    /// <param name="folders">The folders that are to be on it; none if somebody else shows what is in <see cref="Root"/>.</param>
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
            await LoopDevice.UseAsync(image, device => volume.BeginAsync(device, folders));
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

    /// <summary>Whatever is on it now outlasts a loss of power.</summary>
    public Task FlushAsync() => SystemTool.RunAsync("sync", "--file-system", Root);

    /// <summary>The power is gone: everything that was not flushed is lost. The node must have been killed right before. Returns whether it really was so.</summary>
    public Task<bool> CutPowerAsync() => PowerCut.CutAsync(Root);

    /// <summary>Takes all the space that is left, with files that the node does not see. They have no content, so that it costs this machine nothing.</summary>
    public void Fill()
    {
        var files = 0;
        for (var piece = Size; piece >= Block; piece /= 2)
        {
            while (TryTake(Path.Combine(Root, string.Create(CultureInfo.InvariantCulture, $"{Filler}{files}")), piece))
                files++;
        }
    }

    /// <summary>Gives back what <see cref="Fill"/> took.</summary>
    public void Free()
    {
        foreach (var file in Directory.GetFiles(Root, $"{Filler}*"))
            File.Delete(file);
    }

    /// <summary>Whoever writes to it waits for this long, as for a disk that is busy with something else. What was written before is flushed by that.</summary>
    public Task StallAsync(TimeSpan duration, CancellationToken thaw) => FrozenDisk.HoldAsync(Root, duration, thaw);

    /// <summary>Leaves the files where they were shown, and removes the rest.</summary>
    public async ValueTask DisposeAsync() => await VolumeLeftovers.TakeDownAsync(Root);

    private static bool TryTake(string file, long size)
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

    /// <summary>The list stands on it before anything is shown, so that whoever finds the volume knows where.</summary>
    private async Task BeginAsync(string device, string[] folders)
    {
        await SystemTool.RunAsync("mkfs.ext4", "-q", "-F", "-N", "4096", "-E", "nodiscard,lazy_itable_init=0,lazy_journal_init=1", device);
        await SystemTool.RunAsync("mount", "-t", "ext4", "-o", string.Create(CultureInfo.InvariantCulture, $"noatime,commit={CommitInterval}"), device, Root);
        await File.WriteAllLinesAsync(VolumeLeftovers.ListOf(Root), folders);
        await PowerCut.PrepareAsync(Root);
        foreach (var folder in folders)
            await SystemTool.RunAsync("mount", "--bind", Directory.CreateDirectory(Path.Combine(Root, Path.GetFileName(folder))).FullName, folder);
        await FlushAsync();
    }
}
