using DotNet.Testcontainers.Configurations;
using Microsoft.Extensions.Logging;

namespace Testcontainers.Elastickv;

/// <summary>
/// Makes clusters of elastickv nodes for tests, from any image whose entry point or default command takes the node's
/// flags. As with every builder of Testcontainers, each method returns a
/// new one, and nothing is started before <see cref="ElastickvCluster.StartAsync"/>.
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

    /// <summary>How many nodes, 1 to <see cref="MaxNodes"/>; 3 if it is not said.</summary>
    public ElastickvClusterBuilder WithNodes(int count) =>
        count is >= 1 and <= MaxNodes ? new(_configuration with { NodeCount = count }) : throw new ArgumentOutOfRangeException(nameof(count), count, $"a cluster has 1 to {MaxNodes} nodes");

    /// <summary>
    /// How many Raft groups, 1 to <see cref="MaxGroups"/>; 1 if it is not said. They share the keys that begin with a to z
    /// evenly, unless <see cref="WithFlags"/> gives <c>--shardRanges</c>.
    /// </summary>
    public ElastickvClusterBuilder WithGroups(int count) =>
        count is >= 1 and <= MaxGroups
            ? new(_configuration with { Groups = count })
            : throw new ArgumentOutOfRangeException(
                nameof(count), count, $"a cluster has 1 to {MaxGroups} Raft groups");

    /// <summary>Lets the nodes seal what they store, with a key-encryption key of 32 random bytes unless <see cref="WithKek"/> gives one.</summary>
    public ElastickvClusterBuilder WithEncryption() => new(_configuration with { IsEncrypted = true });

    /// <summary>The key-encryption key, 32 bytes; switches encryption on.</summary>
    public ElastickvClusterBuilder WithKek(ReadOnlyMemory<byte> kek) =>
        kek.Length == ClusterConfiguration.KekSize ? new(_configuration with { IsEncrypted = true, Kek = kek.ToArray() }) : throw new ArgumentException($"a KEK has {ClusterConfiguration.KekSize} bytes, not {kek.Length}", nameof(kek));

    /// <summary>A variable of every node's environment.</summary>
    public ElastickvClusterBuilder WithEnvironment(string name, string value) => new(_configuration with { Environment = _configuration.Environment.SetItem(name, value) });

    /// <summary>Flags that every node gets besides its own.</summary>
    public ElastickvClusterBuilder WithFlags(params string[] flags) => new(_configuration with { Flags = _configuration.Flags.AddRange(flags) });

    /// <summary>A label of everything that is made.</summary>
    public ElastickvClusterBuilder WithLabel(string name, string value) => new(_configuration with { Labels = _configuration.Labels.SetItem(name, value) });

    /// <summary>What the names of everything that is made begin with; random if it is not said.</summary>
    public ElastickvClusterBuilder WithName(string name) => new(_configuration with { Name = name });

    /// <summary>
    /// Puts a container of this image beside each node, which holds the node's network and mounts its volumes: with iptables, tc and ss in it, for tests that break the
    /// network while the node's own image has no tools.
    /// </summary>
    public ElastickvClusterBuilder WithToolbox(string image) => new(_configuration with { Toolbox = image });

    /// <summary>The first of ten ports of the Docker host for each node: gRPC, then Redis. Free ones if it is not said, and none where the containers can be reached without.</summary>
    public ElastickvClusterBuilder WithBasePort(int port) => new(_configuration with { BasePort = port });

    /// <summary>Whether Testcontainers' reaper removes everything if the test process dies; it does if it is not said, and needs its image for that.</summary>
    public ElastickvClusterBuilder WithCleanUp(bool cleanUp) => new(_configuration with { CleansUp = cleanUp });

    /// <summary>The Docker Engine; what Testcontainers finds if it is not said.</summary>
    public ElastickvClusterBuilder WithDockerEndpoint(IDockerEndpointAuthenticationConfiguration endpoint) => new(_configuration with { Endpoint = endpoint });

    public ElastickvClusterBuilder WithLogger(ILogger logger) => new(_configuration with { Logger = logger });

    /// <summary>Replaces the whole command line of the nodes: for a driver that knows what a particular image can do.</summary>
    internal ElastickvClusterBuilder WithCommand(Func<NodePlace, Task<IReadOnlyList<string>>> command) => new(_configuration with { Command = command });

    /// <summary>Lays another key-encryption key beside the first, <see cref="NodePaths.NextKek"/>: for a driver that replaces the one by the other.</summary>
    internal ElastickvClusterBuilder WithNextKek(ReadOnlyMemory<byte> kek) => new(_configuration with { NextKek = kek.ToArray() });

    /// <summary>
    /// Puts a node's volumes into a folder of the Docker host, which must hold the folders <see cref="NodePaths.DataDisk"/> and <see cref="NodePaths.SidecarDisk"/>: for a driver that has
    /// made a file system there, to break it.
    /// </summary>
    internal ElastickvClusterBuilder WithDisk(string node, string folder) => new(_configuration with { Disks = _configuration.Disks.SetItem(node, folder) });

    /// <inheritdoc cref="ClusterConfiguration.InMemory"/>
    internal ElastickvClusterBuilder WithMemoryDisks(bool inMemory) => new(_configuration with { InMemory = inMemory });

    /// <summary>
    /// Makes one node only, whose peers are on other Docker hosts. The nodes know each other by the addresses of the hosts, which publish a node's ports under the same
    /// numbers. Needs a toolbox.
    /// </summary>
    internal ElastickvClusterBuilder WithOnlyNode(NodePlace node) => new(_configuration with { OnlyNode = node });

    public ElastickvCluster Build() => new(_configuration);
}
