using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Removes volumes orphaned by a killed suite. Mount and image names identify the owning process.</summary>
internal static partial class VolumeLeftovers
{
    internal const string Prefix = "elastickv-jepsen-";
    private const int Tries = 50;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Removes the volumes of suite processes that have exited, and returns their count. The nodes' folders keep their
    /// files.
    /// </summary>
    public static async Task<int> RemoveAsync()
    {
        var mounted = await MountedAsync();
        foreach (var mount in mounted)
            await RemoveUnderLockAsync(mount, () => TakeDownAsync(mount));
        var devices = LoopDevice.All.Select(device => (device.Device, device.File, Mount: device.File.Split(".img")[0])).Where(device => IsOrphaned(device.Mount)).ToList();
        foreach (var (device, file, mount) in devices)
            await RemoveUnderLockAsync(mount, () => RemoveUnmountedAsync(device, file, mount));
        return mounted.Concat(devices.Select(device => device.Mount)).Distinct(StringComparer.Ordinal).Count();
    }

    /// <summary>Thaws orphaned frozen volumes, since processes blocked on them cannot be killed.</summary>
    public static async Task ThawAsync()
    {
        foreach (var mount in await MountedAsync())
            await FrozenDisk.ThawAsync(mount);
    }

    internal static string ImageOf(string mount) => $"{mount}.img";

    /// <summary>
    /// Returns the path of the image copy taken at a power cut, which exists until the folders are restored from it.
    /// </summary>
    internal static string NextImageOf(string mount) => $"{mount}.img.next";

    /// <summary>Returns the path of the file that lists a volume's bind-mount targets.</summary>
    internal static string BindListOf(string mount) => Path.Combine(mount, ".shown");

    /// <summary>
    /// Unmounts and deletes a volume, leaving plain copies in its bind-mounted folders. Can be rerun after an
    /// interruption.
    /// </summary>
    internal static async Task TakeDownAsync(string mount)
    {
        if (File.Exists(NextImageOf(mount)))
            await FinishCutAsync(mount);
        foreach (var folder in File.Exists(BindListOf(mount)) ? await File.ReadAllLinesAsync(BindListOf(mount)) : [])
        {
            if (Directory.Exists(Path.GetDirectoryName(folder)))
                await LeaveFilesAsync(Path.Combine(mount, Path.GetFileName(folder)), folder);
        }

        File.Delete(ImageOf(mount));
        File.Delete(PowerCut.CopyOf(mount));
        await UnmountAsync(mount);
        await LoopDevice.DetachAsync(ImageOf(mount));
        Directory.Delete(mount);
    }

    /// <summary>Unmounts a path if it is mounted, retrying while it is busy.</summary>
    internal static Task UnmountAsync(string place) => Repeat.TryAsync(
        async _ =>
        {
            while ((await ListMountPointsAsync()).Contains(place))
                await SystemTool.RunAsync("umount", place);
            return true;
        },
        failure => failure is IOException, Tries, Pause, TimeProvider.System, CancellationToken.None);

    /// <summary>
    /// Completes an interrupted power cut. If the image is unreadable, keeps the folders' current contents.
    /// </summary>
    private static async Task FinishCutAsync(string mount)
    {
        try
        {
            await PowerCut.FinishAsync(mount);
        }
        catch (IOException)
        {
            File.Delete(NextImageOf(mount));
        }
    }

    /// <summary>
    /// Removes a volume that is attached but not mounted, because the suite was killed while creating it.
    /// </summary>
    private static async Task RemoveUnmountedAsync(string device, string file, string mount)
    {
        try
        {
            if (File.Exists(file))
                await SystemTool.RunAsync("mount", device, mount);
        }
        catch (IOException)
        {
            // There is nothing on it yet.
        }

        await TakeDownAsync(mount);
    }

    private static async Task LeaveFilesAsync(string inside, string outside)
    {
        var copy = $"{outside}.copy";
        await SystemTool.RunAsync("rm", "-rf", copy);
        await SystemTool.RunAsync("cp", "-a", "--sparse=always", inside, copy);
        await UnmountAsync(outside);
        if (Directory.Exists(outside))
            Directory.Delete(outside);
        Directory.Move(copy, outside);
    }

    /// <summary>Runs a removal under a lock file, since two suites may clean up concurrently.</summary>
    private static async Task RemoveUnderLockAsync(string mount, Func<Task> remove) => await Repeat.TryAsync(
        async _ =>
        {
            if (!Directory.Exists(mount))
                return true;
            await using var turn = new FileStream(
                $"{mount}.turn",
                new FileStreamOptions
                {
                    Mode = FileMode.OpenOrCreate,
                    Access = FileAccess.Write,
                    Share = FileShare.None,
                    Options = FileOptions.DeleteOnClose,
                });
            if (Directory.Exists(mount))
                await remove();
            return true;
        },
        failure => failure is IOException, Tries, Pause, TimeProvider.System, CancellationToken.None);

    private static async Task<IEnumerable<string>> ListMountPointsAsync() => (await File.ReadAllLinesAsync("/proc/self/mountinfo")).Select(line => Unescape(line.Split(' ')[4]));

    private static async Task<List<string>> MountedAsync() => [.. (await ListMountPointsAsync()).Where(IsOrphaned).Distinct(StringComparer.Ordinal)];

    private static bool IsOrphaned(string place) =>
        Name().Match(Path.GetFileName(place)) is { Success: true } name
        && ProcessIdentity.Parse(name.Groups["pid"].Value, name.Groups["start"].Value) is { IsAlive: false };

    /// <summary>Decodes the <c>\040</c> with which <c>mountinfo</c> escapes spaces.</summary>
    private static string Unescape(string path) => path.Replace("\\040", " ", StringComparison.Ordinal);

    [GeneratedRegex("^elastickv-jepsen-(?<pid>[0-9]{1,9})-(?<start>[0-9]{1,18})-n[0-9]$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Name();
}
