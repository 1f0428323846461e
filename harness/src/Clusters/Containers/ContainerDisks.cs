using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Dedicated host file systems mounted as the nodes' volumes, which allow power-loss and disk-full faults.
/// </summary>
internal sealed class ContainerDisks : IAsyncDisposable
{
    private const string Place = "/disk";
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, NodeVolume> _volumes = new(StringComparer.Ordinal);

    /// <summary>The reason why nodes have no dedicated file systems; null if they do.</summary>
    public string? UnsupportedReason { get; private set; } = "the nodes' files are on the Engine's own file system";

    /// <summary>Whether the nodes' files are on Docker tmpfs volumes.</summary>
    public bool InMemory { get; private init; }

    /// <summary>The mount point of each node's file system, by node id.</summary>
    public IEnumerable<KeyValuePair<string, string>> Folders => _volumes.Select(volume => KeyValuePair.Create(volume.Key, volume.Value.Root));

    /// <summary>Returns a node's dedicated file system; null if the node uses ordinary Docker volumes.</summary>
    public NodeVolume? Of(string node) => _volumes.GetValueOrDefault(node);

    /// <summary>
    /// Creates the file systems if requested. If that fails or Docker cannot access them, sets <c>UnsupportedReason</c> and the
    /// run continues without them.
    /// </summary>
    public static async Task<ContainerDisks> CreateAsync(EngineClient engine, RunLabels labels, DockerClusterOptions options, TimeProvider time, CancellationToken cancellationToken)
    {
        // A fault may reboot the host of a single node. A tmpfs can take half of the memory.
        var disks = new ContainerDisks
        {
            InMemory = options is { InMemory: true, HasVolumes: false, OnlyNode: null }
                && (await engine.MachineAsync(cancellationToken)).Memory / 2 >= MemoryFolder.MinFreeBytes,
        };
        if (!options.HasVolumes)
            return disks;
        try
        {
            foreach (var node in options.Nodes)
                await disks.AddAsync(Path.GetFullPath(options.RunDirectory), node);
            disks.UnsupportedReason = await disks.IsVisibleToEngineAsync(
                new OneShot(engine, time), labels, options.Toolbox, cancellationToken)
                ? null
                : "the Docker Engine cannot access this machine's files";
        }
        catch (IOException exception)
        {
            disks.UnsupportedReason = exception.Message.ReplaceLineEndings(" ");
        }
        catch
        {
            await disks.DisposeAsync();
            throw;
        }

        if (disks.UnsupportedReason is not null)
            await disks.DisposeAsync();
        return disks;
    }

    /// <summary>Flushes the files prepared before the first start, so that they survive a power loss.</summary>
    public Task FlushAsync() => Task.WhenAll(_volumes.Values.Select(volume => volume.FlushAsync()));

    /// <summary>Removes the file systems. Remove the containers first, because they keep them mounted.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var volume in _volumes.Values)
            await volume.DisposeAsync();
        _volumes.Clear();
    }

    private async Task AddAsync(string run, string node)
    {
        var volume = await NodeVolume.CreateAsync(run, node);
        _volumes.Add(node, volume);
        foreach (var part in (string[])[NodePaths.DataDisk, NodePaths.SidecarDisk])
            Directory.CreateDirectory(Path.Combine(volume.Root, part));
    }

    /// <summary>
    /// Checks whether Docker can access the file systems. A remote Engine sees a missing or empty folder.
    /// </summary>
    private async Task<bool> IsVisibleToEngineAsync(OneShot container, RunLabels labels, string toolbox, CancellationToken cancellationToken)
    {
        var test = new CreateContainerParameters
        {
            Image = toolbox,
            Cmd = ["test", "-d", $"{Place}/{NodePaths.DataDisk}"],
            Labels = labels.Of(),
            HostConfig = new HostConfig { NetworkMode = "none", CapDrop = ["ALL"], Mounts = [new Mount { Type = "bind", Source = _volumes.Values.First().Root, Target = Place, ReadOnly = true }] },
        };
        try
        {
            return (await container.RunAsync(labels.Name("disk"), test, Limit, cancellationToken)).ExitCode == 0;
        }
        catch (EngineException exception) when (exception.Status is not null)
        {
            return false;
        }
    }
}
