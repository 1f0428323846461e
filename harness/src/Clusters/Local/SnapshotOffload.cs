using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Runs a <see cref="SnapshotTool"/> on captured disks, so that it works with every driver.</summary>
/// <param name="source">The capture of the node whose newest snapshot is published.</param>
internal sealed class SnapshotOffload(SnapshotTool tool, DiskImage source, TimeProvider time) : IDisposable
{
    private const string Group = "1", Cluster = "c1";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly TemporaryFolder _restored = TemporaryFolder.Create("restore");

    private string Label => $"offloaded-{source.Label}";

    private string Root => Path.Combine(tool.RunDirectory, "captures", Label, source.Node);

    /// <summary>
    /// Publishes the captured node's newest snapshot, and returns the published objects as a disk image.
    /// </summary>
    /// <exception cref="ClusterException">The tool failed.</exception>
    public async Task<DiskImage> PublishAsync(CancellationToken cancellationToken)
    {
        var data = Path.Combine(tool.RunDirectory, "captures", source.Label, source.Node, "data", source.Node);
        Directory.CreateDirectory(Root);
        await RunAsync(
            [
                "publish", "--data-dir", data, "--store", "local", "--local-root", Root,
                "--group-id", Group, "--prefix", "p", "--source-cluster", Cluster,
            ],
            cancellationToken);
        return FolderImage.Read(source.Node, Label, Root);
    }

    /// <summary>
    /// Restores the published snapshot into a disk image for a node. The image is readable until this object is
    /// disposed.
    /// </summary>
    /// <exception cref="ClusterException">The tool failed.</exception>
    public async Task<DiskImage> RestoreAsync(INode node, CancellationToken cancellationToken)
    {
        if (Directory.GetFiles(Root, "*.json", SearchOption.AllDirectories) is not [var manifest])
            throw new ClusterException($"{SnapshotTool.Name} did not publish exactly one manifest");
        var disk = Path.Combine(_restored.Path, node.Id);
        var parent = Directory.CreateDirectory(Path.Combine(disk, "data"));
        await RunAsync(
            [
                "restore", "--manifest-key", Path.GetRelativePath(Root, manifest),
                "--data-dir", Path.Combine(parent.FullName, node.Id),
                "--peers", string.Join(',', node.Peers.Select(peer => $"{peer.Id}={peer.Raft}")),
                "--store", "local", "--local-root", Root, "--expect-group", Group, "--expect-source-cluster", Cluster,
            ],
            cancellationToken);
        return FolderImage.Read(node.Id, Label, disk);
    }

    public void Dispose() => _restored.Dispose();

    private async Task RunAsync(ImmutableArray<string> arguments, CancellationToken cancellationToken)
    {
        using var registry = ProcessRegistry.Open(ProcessRegistry.DefaultFolder);
        var result = await new NodeProgram(tool.Program, registry, ImmutableDictionary<string, string>.Empty, time)
            .RunAsync(arguments, _restored.Path, Timeout, cancellationToken);
        if (result.ExitCode != 0)
        {
            throw new ClusterException(
                $"{SnapshotTool.Name} {arguments[0]} exited with {result.ExitCode}: {result.Output.Split('\n')[0]}");
        }
    }
}
