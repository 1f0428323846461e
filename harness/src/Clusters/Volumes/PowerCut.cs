namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>
/// Simulates power loss: copies a volume's image, replays its journal, and replaces the live folders' contents with the
/// result. The volume stays mounted, so containers that use it see the change.
/// </summary>
internal static class PowerCut
{
    private const string Kept = ".kept";
    private const string Lost = ".lost";
    private static readonly byte[] Mark = [.. Enumerable.Repeat((byte)0x5A, 8192)];

    /// <summary>Returns the temporary path used while the image is being copied.</summary>
    public static string CopyOf(string mount) => $"{VolumeLeftovers.NextImageOf(mount)}.part";

    /// <summary>Writes a marker file that is flushed during setup and must survive every power cut.</summary>
    public static Task PrepareAsync(string mount) => File.WriteAllBytesAsync(Path.Combine(mount, Kept), Mark);

    /// <summary>
    /// Simulates a power loss. Returns true if the flushed marker file survived and an unflushed one was lost.
    /// </summary>
    public static async Task<bool> CutAsync(string mount)
    {
        await File.WriteAllBytesAsync(Path.Combine(mount, Lost), Mark);
        await SystemTool.RunAsync("cp", "--sparse=always", VolumeLeftovers.ImageOf(mount), CopyOf(mount));
        File.Move(CopyOf(mount), VolumeLeftovers.NextImageOf(mount));
        return await FinishAsync(mount);
    }

    /// <summary>
    /// Restores the volume's folders from the copied image. Returns whether the flushed test file survived and the
    /// unflushed one was lost. Can be rerun after an interruption.
    /// </summary>
    public static async Task<bool> FinishAsync(string mount)
    {
        var (image, recovered) = (VolumeLeftovers.NextImageOf(mount), $"{mount}.recovered");
        var isLost = false;
        await VolumeLeftovers.UnmountAsync(recovered);
        await LoopDevice.DetachAsync(image);
        Directory.CreateDirectory(recovered);
        await LoopDevice.UseAsync(image, async device =>
        {
            await SystemTool.RunAsync("mount", "-t", "ext4", device, recovered);
            isLost = Holds(recovered, Kept) && !Holds(recovered, Lost);
            foreach (var folder in Directory.GetDirectories(recovered))
                await ReplaceAsync(Path.Combine(mount, Path.GetFileName(folder)), folder);
            File.Delete(Path.Combine(mount, Lost));
            await SystemTool.RunAsync("sync", "--file-system", mount);
            await VolumeLeftovers.UnmountAsync(recovered);
        });
        File.Delete(image);
        Directory.Delete(recovered);
        return isLost;
    }

    private static async Task ReplaceAsync(string folder, string content)
    {
        await SystemTool.RunAsync("find", folder, "-mindepth", "1", "-delete");
        await SystemTool.RunAsync("cp", "-a", "--sparse=always", $"{content}/.", folder);
    }

    private static bool Holds(string mount, string name) => File.Exists(Path.Combine(mount, name)) && File.ReadAllBytes(Path.Combine(mount, name)).AsSpan().SequenceEqual(Mark);
}
