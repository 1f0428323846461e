using System.Security.Cryptography;
using DotNet.Testcontainers.Configurations;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Configures <see cref="ElastickvClusterBuilder"/> for a run. Disables the Testcontainers reaper, which would delete
/// the disks of a killed run before they could be checked.
/// </summary>
internal sealed class ContainerRecipe(
    DockerClusterOptions options, RunLabels labels, NodeImage image, KekPair keks, IDockerEndpointAuthenticationConfiguration engine)
{
    // Any port is free inside a node's own namespace. Metrics off loopback would need a token.
    private const string MetricsAddress = "127.0.0.1:9090";
    private const int PprofPort = 6060;

    private readonly string _pprofToken = RandomNumberGenerator.GetHexString(32);

    /// <param name="command">The command line of each node.</param>
    public ElastickvCluster Build(Func<NodePlace, Task<IReadOnlyList<string>>> command, ContainerDisks disks)
    {
        var builder = new ElastickvClusterBuilder(options.Image)
            .WithDockerEndpoint(engine)
            .WithCleanUp(false)
            .WithName(labels.Prefix)
            .WithNodes(options.NodeCount)
            .WithGroups(options.Tuning.Groups)
            .WithKek(keks.First)
            .WithNextKek(keks.Next)
            .WithToolbox(options.Toolbox)
            .WithMemoryDisks(disks.InMemory)
            .WithCommand(command);
        builder = labels.Of().Aggregate(builder, (all, label) => all.WithLabel(label.Key, label.Value));
        builder = image.Environment.Aggregate(builder, (all, variable) => all.WithEnvironment(variable.Key, variable.Value));
        builder = disks.Folders.Aggregate(builder, (all, disk) => all.WithDisk(disk.Key, disk.Value));
        if (options.OnlyNode is { } only)
            builder = builder.WithOnlyNode(only);
        if (OpenPorts.AreAllowed)
            builder = builder.WithOpenPorts();
        return (options.BasePort is { } port ? builder.WithBasePort(port) : builder).Build();
    }

    /// <summary>
    /// Returns a node's settings. They include the next KEK, which <c>StartChange</c> removes unless requested.
    /// </summary>
    public NodeSettings Settings(NodePlace place) => new()
    {
        Id = place.Id,
        Address = $"{place.Address}:{ElastickvNode.GrpcPort}",
        RedisAddress = $"{place.Address}:{ElastickvNode.RedisPort}",
        MetricsAddress = MetricsAddress,
        PprofAddress = $"{place.Address}:{PprofPort}",
        PprofToken = _pprofToken,
        DynamoAddress = $"{place.Address}:{ElastickvNode.DynamoPort}",
        S3Address = $"{place.Address}:{ElastickvNode.S3Port}",
        SqsAddress = $"{place.Address}:{ElastickvNode.SqsPort}",
        DataDirectory = NodePaths.Data,
        KekFile = NodePaths.Kek,
        NextKekFile = NodePaths.NextKek,
        SidecarPath = NodePaths.Sidecar,
        Members = [.. place.Members.Select(member => new NodePeer(member.Id, $"{member.Address}:{ElastickvNode.GrpcPort}", $"{member.Address}:{ElastickvNode.RedisPort}")
        {
            OtherGroups =
            [
                .. Enumerable.Range(ElastickvNode.GrpcPort + 1, options.Tuning.Groups - 1)
                    .Select(port => $"{member.Address}:{port}"),
            ],
            Dynamo = $"{member.Address}:{ElastickvNode.DynamoPort}",
            S3 = $"{member.Address}:{ElastickvNode.S3Port}",
            Sqs = $"{member.Address}:{ElastickvNode.SqsPort}",
        })],
        Defect = options.Defect,
        Tuning = options.Tuning with { FilesFolder = SettingVolume.Root },
    };
}
