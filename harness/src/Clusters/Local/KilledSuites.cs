using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Clusters.Volumes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>
/// The counts of orphaned resources removed after killed suite processes. Cleanup runs before each cluster starts, and
/// on <c>clean</c>.
/// </summary>
internal sealed record KilledSuites(int Processes, int Volumes, int Folders)
{
    /// <summary>
    /// Thaws orphaned file systems, kills orphaned processes, unmounts, and deletes temporary folders. Each step
    /// unblocks the next.
    /// </summary>
    /// <param name="registryFolder">See <see cref="ProcessRegistry"/>.</param>
    public static async Task<KilledSuites> CleanUpAsync(string registryFolder)
    {
        await VolumeLeftovers.ThawAsync();
        var processes = ProcessRegistry.ReapLeftovers(registryFolder).Count;
        var volumes = await VolumeLeftovers.RemoveAsync();
        return new KilledSuites(processes, volumes, TemporaryFolder.RemoveLeftovers());
    }
}
