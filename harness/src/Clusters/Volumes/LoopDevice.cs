namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>An image file as a block device with direct I/O.</summary>
internal static class LoopDevice
{
    private const string Deleted = " (deleted)";

    /// <summary>All attached loop devices and their backing files.</summary>
    public static IEnumerable<(string Device, string File)> All =>
        Directory.Exists("/sys/block")
            ? Directory.GetDirectories("/sys/block", "loop*").Select(folder => ($"/dev/{Path.GetFileName(folder)}", FileOf(folder))).Where(device => device.Item2.Length > 0)
            : [];

    /// <summary>
    /// Attaches the file to a loop device for the duration of a callback. A device that gets mounted stays attached
    /// until unmounted.
    /// </summary>
    /// <exception cref="IOException">This machine cannot do it.</exception>
    public static async Task UseAsync(string file, Func<string, Task> use)
    {
        var device = await SystemTool.RunAsync("losetup", "--find", "--show", "--direct-io=on", file);
        try
        {
            await use(device);
        }
        finally
        {
            await SystemTool.RunAsync("losetup", "--detach", device);
        }
    }

    /// <summary>Detaches all loop devices backed by the file, such as those left by a killed suite.</summary>
    public static async Task DetachAsync(string file)
    {
        foreach (var (device, _) in All.Where(device => device.File == file).ToList())
        {
            try
            {
                await SystemTool.RunAsync("losetup", "--detach", device);
            }
            catch (IOException) when (!All.Contains((device, file)))
            {
                // The kernel detaches a device by itself, shortly after its last unmount.
            }
        }
    }

    /// <summary>Returns a loop device's backing file, or an empty string if it has none.</summary>
    private static string FileOf(string folder)
    {
        try
        {
            var file = File.ReadAllText(Path.Combine(folder, "loop", "backing_file")).Trim();
            return file.EndsWith(Deleted, StringComparison.Ordinal) ? file[..^Deleted.Length] : file;
        }
        catch (IOException)
        {
            return "";
        }
    }
}
