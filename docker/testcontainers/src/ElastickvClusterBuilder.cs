using DotNet.Testcontainers.Configurations;
using Microsoft.Extensions.Logging;

namespace Testcontainers.Elastickv;

/// <summary>
/// An immutable builder of elastickv test clusters, for any image whose entry point or default command accepts the
/// node's flags. No node starts before <see cref="ElastickvCluster.StartAsync"/>.
/// </summary>
/// <example>
/// <code>
/// await using var cluster = new ElastickvClusterBuilder("some/elastickv:tag").WithNodes(3).WithEncryption().Build();
/// await cluster.StartAsync();
/// using var redis = await ConnectionMultiplexer.ConnectAsync(cluster.Nodes[0].ConnectionString);
/// </code>
/// </example>
public sealed class ElastickvClusterBuilder
{
    public const int MaxNodes = 9;

    public const int MaxGroups = 5;

    private readonly ClusterConfiguration _configuration;

    /// <param name="image">An image that the Docker Engine has, or can pull.</param>
    public ElastickvClusterBuilder(string image)
        : this(new ClusterConfiguration { Image = image })
    {
    }

    private ElastickvClusterBuilder(ClusterConfiguration configuration) => _configuration = configuration;

    /// <summary>Sets the number of nodes, from 1 to <see cref="MaxNodes"/>. The default is 3.</summary>
    public ElastickvClusterBuilder WithNodes(int count) =>
        count is >= 1 and <= MaxNodes ? new(_configuration with { NodeCount = count }) : throw new ArgumentOutOfRangeException(nameof(count), count, $"a cluster has 1 to {MaxNodes} nodes");

    /// <summary>
    /// Sets the number of Raft groups, from 1 (the default) to <see cref="MaxGroups"/>. Keys from a to z are split
    /// evenly unless <see cref="WithFlags"/> sets <c>--shardRanges</c>.
    /// </summary>
    public ElastickvClusterBuilder WithGroups(int count) =>
        count is >= 1 and <= MaxGroups
            ? new(_configuration with { Groups = count })
            : throw new ArgumentOutOfRangeException(
                nameof(count), count, $"a cluster has 1 to {MaxGroups} Raft groups");

    /// <summary>
    /// Starts the nodes with their encryption flags, using a random 32-byte key-encryption key unless
    /// <see cref="WithKek"/> sets one.
    /// </summary>
    public ElastickvClusterBuilder WithEncryption() => new(_configuration with { IsEncrypted = true });

    /// <summary>Sets the 32-byte key-encryption key. Implies <c>WithEncryption</c>.</summary>
    public ElastickvClusterBuilder WithKek(ReadOnlyMemory<byte> kek) =>
        kek.Length == ClusterConfiguration.KekSize
            ? new(_configuration with { IsEncrypted = true, Kek = kek.ToArray() })
            : throw new ArgumentException(
                $"a KEK has {ClusterConfiguration.KekSize} bytes, not {kek.Length}", nameof(kek));

    public ElastickvClusterBuilder WithEnvironment(string name, string value) => new(_configuration with { Environment = _configuration.Environment.SetItem(name, value) });

    public ElastickvClusterBuilder WithFlags(params string[] flags) => new(_configuration with { Flags = _configuration.Flags.AddRange(flags) });

    public ElastickvClusterBuilder WithLabel(string name, string value) => new(_configuration with { Labels = _configuration.Labels.SetItem(name, value) });

    /// <summary>Sets the name prefix of the cluster's Docker resources. The default is random.</summary>
    public ElastickvClusterBuilder WithName(string name) => new(_configuration with { Name = name });

    /// <summary>
    /// Adds a helper container per node that shares its network and volumes. Use an image with iptables, tc and ss to
    /// inject network faults.
    /// </summary>
    public ElastickvClusterBuilder WithToolbox(string image) => new(_configuration with { Toolbox = image });

    /// <summary>
    /// Sets the first host port to publish. Each node gets a block of ten, starting with gRPC and Redis. By default,
    /// uses free ports, or none if the containers are directly reachable.
    /// </summary>
    public ElastickvClusterBuilder WithBasePort(int port) => new(_configuration with { BasePort = port });

    /// <summary>
    /// Allows the nodes' ports to be published on all interfaces, as a remote Engine needs. They have no
    /// authentication.
    /// </summary>
    public ElastickvClusterBuilder WithOpenPorts() => new(_configuration with { OpensPorts = true });

    /// <summary>
    /// Sets whether the Testcontainers reaper removes the cluster if the test process dies. On by default, which
    /// requires the reaper's image.
    /// </summary>
    public ElastickvClusterBuilder WithCleanUp(bool cleanUp) => new(_configuration with { CleansUp = cleanUp });

    /// <summary>Sets the Docker endpoint. By default, Testcontainers discovers it.</summary>
    public ElastickvClusterBuilder WithDockerEndpoint(IDockerEndpointAuthenticationConfiguration endpoint) => new(_configuration with { Endpoint = endpoint });

    public ElastickvClusterBuilder WithLogger(ILogger logger) => new(_configuration with { Logger = logger });

    /// <summary>Replaces the nodes' whole command line, for drivers that have probed the image's flags.</summary>
    internal ElastickvClusterBuilder WithCommand(Func<NodePlace, Task<IReadOnlyList<string>>> command) => new(_configuration with { Command = command });

    /// <summary>Provides a replacement KEK at <see cref="NodePaths.NextKek"/>, for KEK rotation tests.</summary>
    internal ElastickvClusterBuilder WithNextKek(ReadOnlyMemory<byte> kek) => new(_configuration with { NextKek = kek.ToArray() });

    /// <summary>
    /// Backs a node's volumes with a host folder, for disk fault injection. It must contain
    /// <see cref="NodePaths.DataDisk"/> and <see cref="NodePaths.SidecarDisk"/>.
    /// </summary>
    internal ElastickvClusterBuilder WithDisk(string node, string folder) => new(_configuration with { Disks = _configuration.Disks.SetItem(node, folder) });

    /// <inheritdoc cref="ClusterConfiguration.InMemory"/>
    internal ElastickvClusterBuilder WithMemoryDisks(bool inMemory) => new(_configuration with { InMemory = inMemory });

    /// <summary>
    /// Creates only one node of a multi-host cluster. Nodes use their hosts' addresses, with ports published under the
    /// same numbers. Requires a toolbox.
    /// </summary>
    internal ElastickvClusterBuilder WithOnlyNode(NodePlace node) => new(_configuration with { OnlyNode = node });

    public ElastickvCluster Build() => new(_configuration);
}
