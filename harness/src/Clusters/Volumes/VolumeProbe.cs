using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Tests once whether this machine supports dedicated node volumes with simulated power loss.</summary>
internal static class VolumeProbe
{
    private static readonly Lazy<Task<string?>> Tried = new(TryAsync);

    /// <summary>Returns why dedicated volumes are unsupported, or null if they work.</summary>
    public static Task<string?> ObstacleAsync() => Tried.Value;

    private static async Task<string?> TryAsync()
    {
        using var folder = TemporaryFolder.Create("volume");
        try
        {
            var shown = Directory.CreateDirectory(Path.Combine(folder.Path, "data")).FullName;
            await using var volume = await NodeVolume.CreateAsync(folder.Path, "n0", shown);
            return await volume.CutPowerAsync() ? null : "loop devices on this machine do not lose unsynced writes";
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return exception.Message.ReplaceLineEndings(" ");
        }
    }
}
