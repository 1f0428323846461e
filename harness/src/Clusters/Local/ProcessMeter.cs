using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Measures the resource usage of a node that is a local process.</summary>
/// <param name="changes">Held while the disk is read, so that no fault unmounts it meanwhile.</param>
internal sealed class ProcessMeter(ProcessNode node, NodeSettings settings, NodeFolder folder, AsyncLock changes)
    : NodeMeter(settings.Id, folder.RunDirectory)
{
    private protected override Task<ResourceUse?> QueryProcessAsync(CancellationToken cancellationToken) =>
        Task.FromResult(node.Pid is { } pid ? ProcessUse.Read(pid) : null);

    private protected override async Task<long?> QueryDiskAsync(CancellationToken cancellationToken)
    {
        using var turn = await changes.TakeAsync(cancellationToken);
        return (await node.ListDataFilesAsync(cancellationToken)).Sum(file => file.Length);
    }

    private protected override Task<byte[]?> FetchAsync(string path, CancellationToken cancellationToken) =>
        GetAsync(settings.PprofAddress, settings.PprofToken, path, cancellationToken);

    private protected override Task<byte[]?> FetchMetricsAsync(CancellationToken cancellationToken) =>
        GetAsync(settings.MetricsAddress, token: null, "/metrics", cancellationToken);
}
