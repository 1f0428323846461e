using Docker.DotNet;
using Docker.DotNet.Models;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Configurations;

namespace Testcontainers.Elastickv;

/// <summary>The volumes of a cluster: one for each node's data, one for each node's keys, one for the KEK.</summary>
internal sealed class NodeVolumes(DockerClient docker, ClusterConfiguration cluster)
{
    private const UnixFileMode OwnerReads = UnixFileMode.UserRead;

    public IEnumerable<string> Names => Places.Select(volume => volume.Name);

    /// <summary>Every volume, with the options of its driver; null for the Engine's defaults.</summary>
    private IEnumerable<(string Name, Dictionary<string, string>? Options)> Places =>
        [(Kek, null), .. cluster.NodeIds.Select(node => (Data(node), On(node, NodePaths.DataDisk))), .. cluster.NodeIds.Select(node => (Keys(node), On(node, NodePaths.SidecarDisk)))];

    private string Kek => $"{cluster.Name}-kek";

    /// <summary>Mounts a node's data, sidecar and read-only KEK volumes.</summary>
    public NodeContainerBuilder MountNode(NodeContainerBuilder container, string node) =>
        MountDisk(container, node).WithVolumeMount(Kek, NodePaths.KekVolume, AccessMode.ReadOnly);

    /// <summary>Mounts a node's data and sidecar volumes, but not the KEK.</summary>
    public NodeContainerBuilder MountDisk(NodeContainerBuilder container, string node) =>
        container.WithVolumeMount(Data(node), NodePaths.DataVolume).WithVolumeMount(Keys(node), NodePaths.SidecarVolume);

    /// <summary>Creates the empty volumes. Not cancellable, since a pending creation could not be cleaned up.</summary>
    public Task CreateAsync() => Task.WhenAll(Places.Select(volume => new VolumeBuilder()
        .WithName(volume.Name)
        .WithDockerEndpoint(cluster.Endpoint)
        .WithLogger(cluster.Logger)
        .WithCleanUp(cluster.CleansUp)
        .WithLabel(cluster.Labels)
        .WithCreateParameterModifier(created => created.DriverOpts = volume.Options ?? created.DriverOpts)
        .Build()
        .CreateAsync(CancellationToken.None)));

    /// <summary>
    /// Creates the volumes' folders and KEK files, and returns the image's user, who owns them. Uploads through a
    /// container that never starts, so it needs no shared path or tools in the image. Not cancellable.
    /// </summary>
    public async Task<ImageUser> FillAsync()
    {
        var builder = new NodeContainerBuilder(cluster, cluster.Image, "seed")
            .WithCommand("never-started")
            .WithCreateParameterModifier(container => container.HostConfig!.NetworkMode = "none");
        var seed = Names.Aggregate(builder, (container, name) => container.WithVolumeMount(name, "/" + name)).Build();
        await seed.CreateAsync(CancellationToken.None);
        try
        {
            var user = (await docker.Images.InspectImageAsync(cluster.Image, CancellationToken.None)).Config?.User;
            var owner = await ImageUser.ResolveAsync(user, docker, seed.Id, CancellationToken.None);
            using var archive = new VolumeArchive(owner);
            archive.File($"{Kek}/{NodePaths.KekName}", cluster.Kek, OwnerReads);
            if (cluster.NextKek is { } next)
                archive.File($"{Kek}/{NodePaths.NextKekName}", next, OwnerReads);
            foreach (var node in cluster.NodeIds)
                archive.Folder($"{Data(node)}/{NodePaths.DataFolder}").Folder($"{Keys(node)}/{NodePaths.KeysFolder}");
            await docker.Containers.ExtractArchiveToContainerAsync(seed.Id, new CopyToContainerParameters { Path = "/" }, archive.Finish(), CancellationToken.None);
            return owner;
        }
        finally
        {
            await docker.Containers.RemoveContainerAsync(seed.Id, new ContainerRemoveParameters { Force = true }, CancellationToken.None);
        }
    }

    /// <summary>Builds mount(8) options for Docker's local volume driver.</summary>
    private static Dictionary<string, string> Mount(string type, string options, string device) =>
        new(StringComparer.Ordinal) { ["type"] = type, ["o"] = options, ["device"] = device };

    private Dictionary<string, string>? On(string node, string part) =>
        cluster.Disks.TryGetValue(node, out var disk) ? Mount("none", "bind", $"{disk}/{part}")
        : cluster.InMemory ? Mount("tmpfs", "mode=755", "tmpfs")
        : null;

    private string Data(string node) => $"{cluster.Name}-{node}-data";

    private string Keys(string node) => $"{cluster.Name}-{node}-sidecar";
}
