using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Whether this machine lets nodes have file systems of their own, tried once.</summary>
public static class VolumeProbe
{
    private static readonly Lazy<Task<string?>> Tried = new(TryAsync);

    /// <summary>Why it cannot be done; null if it can.</summary>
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
