using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Creates a cluster without a plan, for lives, comparisons of answers and benchmarks.</summary>
internal static class PlainCluster
{
    public static async Task<ICluster> StartAsync(
        RunSubject node, int size, NodeTuning tuning, string? defect, string folder,
        CancellationToken cancellationToken)
    {
        var cluster = await CreateAsync(node, size, tuning, defect, folder, cancellationToken);
        try
        {
            await new ScriptedCluster(cluster).StartAsync(node.Node, cancellationToken);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates the nodes without starting them.</summary>
    public static async Task<ICluster> CreateAsync(
        RunSubject node, int size, NodeTuning tuning, string? defect, string folder,
        CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(folder);
        var cluster = node.Driver == RunSubject.DockerDriver
            ? await Drivers.CreateAsync(Containers(), cancellationToken)
            : await Drivers.CreateAsync(Processes(), cancellationToken);
        return ActiveTrial.Current.Watch(cluster, node.IsBase);

        ProcessClusterOptions Processes() => new()
        {
            NodeBinary = node.Node,
            NodeCount = size,
            RunDirectory = folder,
            Tuning = tuning,
            Defect = defect,
            HasLinks = tuning.NeedsLinks,
            PointsFolder = node.PointsFolder,
        };

        DockerClusterOptions Containers() => new()
        {
            Engine = EngineAddress.FromEnvironment(),
            Image = node.Node,
            NodeCount = size,
            RunDirectory = folder,
            Tuning = tuning,
            Defect = defect,
            PointsFolder = node.PointsFolder,
        };
    }
}
