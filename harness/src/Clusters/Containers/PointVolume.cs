using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// A volume with each node's instrumentation point file. It is separate so that it is neither captured nor hit by disk
/// faults.
/// </summary>
internal sealed class PointVolume(EngineClient engine, PointTable table, Mount mount, string holder)
{
    private const string Name = "points";
    private const string Root = "/var/lib/elastickv-points";

    public static async Task<PointVolume> CreateAsync(
        EngineClient engine,
        RunLabels labels,
        string toolbox,
        ElastickvCluster containers,
        PointTable table,
        CancellationToken cancellationToken)
    {
        var mount = labels.CreateMount(Name, Root);
        var spec = new CreateContainerParameters
        {
            Image = toolbox,
            Cmd = ["sleep", "infinity"],
            User = containers.Owner.ToString(),
            Labels = labels.Of(),
            HostConfig = new HostConfig
            {
                NetworkMode = "none",
                Mounts = [mount],
                CapDrop = ["ALL"],
                SecurityOpt = ["no-new-privileges"],
            },
        };
        var holder = await engine.Containers.CreateAsync(labels.Name(Name), spec, CancellationToken.None);
        using var archive = new VolumeArchive(containers.Owner);
        foreach (var node in containers.Nodes)
            archive.File(node.Id, PointProtocol.CreateFile(table), UnixFileMode.UserRead | UnixFileMode.UserWrite);
        await engine.Containers.WriteArchiveAsync(holder, Root, archive.Finish(), cancellationToken);
        await engine.Containers.StartAsync(holder, cancellationToken);
        return new PointVolume(engine, table, mount, holder);
    }

    /// <summary>Returns a copy of the image that mounts the volume and points to this node's file.</summary>
    public NodeImage AddTo(NodeImage image, string node) =>
        image.With(PointProtocol.Variable, $"{Root}/{node}").With(mount);

    public NodePoints Open(string node) => new(table, new ContainerPointFile(engine, holder, $"{Root}/{node}"));
}
