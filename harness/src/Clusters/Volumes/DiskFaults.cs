using Elastickv.Jepsen.Checker.Formats.DataFolders;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Injects faults into a node's volume, for both the process and Docker drivers.</summary>
/// <param name="volume">Null if the node has none.</param>
/// <param name="turn">The lock that serializes changes to the node.</param>
internal sealed class DiskFaults(string node, NodeVolume? volume, AsyncLock turn)
{
    private NodeVolume Volume => volume ?? throw new InvalidOperationException($"{node} has no dedicated file system");

    /// <param name="kill">Ends the node if it runs.</param>
    public async Task<bool> CutPowerAsync(Func<Task> kill, CancellationToken cancellationToken)
    {
        using var taken = await turn.TakeAsync(cancellationToken);
        var disk = Volume;
        await kill();
        return await disk.CutPowerAsync();
    }

    public async Task SetFullAsync(bool isFull, CancellationToken cancellationToken)
    {
        using var taken = await turn.TakeAsync(cancellationToken);
        if (isFull)
            Volume.Fill();
        else
            Volume.Free();
    }

    public async Task<bool> SetWritesFailAsync(Place part, bool fail, CancellationToken cancellationToken)
    {
        using var taken = await turn.TakeAsync(cancellationToken);
        return await ImmutableFiles.SetAsync(Volume.Root, part, fail);
    }

    public async Task StallAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        using var taken = await turn.TakeAsync(cancellationToken);
        await Volume.StallAsync(duration, cancellationToken);
    }
}
