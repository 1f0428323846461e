using Docker.DotNet.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Recovers the disks of a killed run from its Docker volumes into the run folder, in the process driver's layout, so
/// that they can be checked.
/// </summary>
/// <param name="folder">The run's folder.</param>
/// <param name="containers">Every container of the run.</param>
internal sealed class DeadRun(EngineClient engine, string folder, IReadOnlyList<ContainerListResponse> containers)
{
    private const string LockName = ".saving";

    /// <summary>The nodes whose final disks have not been saved; empty if the run folder no longer exists.</summary>
    private List<(string Id, ContainerListResponse Node, ContainerListResponse Toolbox)> Nodes =>
    [
        .. from node in containers
           let id = NodeOf(node)
           let name = node.Names?.FirstOrDefault() ?? ""
           where id is not null && name.EndsWith($"-{id}", StringComparison.Ordinal)
           where Directory.Exists(folder) && !Directory.Exists(Path.Combine(folder, "captures", CaptureLabel.Final, id))
           from toolbox in containers
           where toolbox.Names?.FirstOrDefault() == name + ClusterMaker.ToolboxSuffix
           select (id, node, toolbox),
    ];

    /// <summary>
    /// Kills the nodes and saves their disks. Returns the saved node ids, or null if another process is saving them.
    /// </summary>
    /// <exception cref="IOException">A disk cannot be read, or the folder not written.</exception>
    public async Task<IReadOnlyList<string>?> SaveDisksAsync(CancellationToken cancellationToken)
    {
        var nodes = Nodes;
        if (nodes.Count == 0)
            return [];
        using var turn = TryLock(nodes[0].Id);
        if (turn is null)
            return null;
        await Task.WhenAll(nodes.Select(node => SaveAsync(node.Id, node.Node, node.Toolbox, cancellationToken)));
        return [.. nodes.Select(node => node.Id)];
    }

    private async Task SaveAsync(string id, ContainerListResponse node, ContainerListResponse toolbox, CancellationToken cancellationToken)
    {
        // The node is orphaned, and stopping it makes the copy consistent.
        if (node.State is "running" or "paused")
            await engine.Containers.KillAsync(node.ID, "KILL", cancellationToken);
        if (toolbox.State != "running")
            await engine.Containers.StartAsync(toolbox.ID, cancellationToken);
        var place = Path.Combine(folder, "nodes", id);
        var copy = Path.Combine(place, LockName);
        await CaptureFolder.FillAsync(copy, () => DiskCopy.TakeAsync(engine, toolbox.ID, id, copy, cancellationToken));
        foreach (var part in Directory.GetDirectories(copy))
            Directory.Move(part, Path.Combine(place, Path.GetFileName(part)));
        Directory.Delete(copy);
    }

    private static string? NodeOf(ContainerListResponse container) =>
        container.Labels is { } labels && labels.TryGetValue(RunLabels.Node, out var id) ? id : null;

    /// <summary>
    /// Takes a lock file, or returns null if it is held. The lock is named after a node because several Engines can
    /// share one run folder.
    /// </summary>
    private FileStream? TryLock(string node)
    {
        try
        {
            return new FileStream(Path.Combine(folder, $"{LockName}-{node}"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, bufferSize: 1, FileOptions.DeleteOnClose);
        }
        catch (IOException)
        {
            return null;
        }
    }
}
