using System.Collections.Immutable;
using System.Security.Cryptography;
using DotNet.Testcontainers.Configurations;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Testcontainers.Elastickv;

/// <summary>What a cluster is made of.</summary>
internal sealed record ClusterConfiguration
{
    public const int KekSize = 32;

    public required string Image { get; init; }

    public string? Toolbox { get; init; }

    public int NodeCount { get; init; } = 3;

    public int Groups { get; init; } = 1;

    public bool IsEncrypted { get; init; }

    public byte[] Kek { get; init; } = RandomNumberGenerator.GetBytes(KekSize);

    /// <summary>The key-encryption key that a node may be told of later; null if there is none.</summary>
    public byte[]? NextKek { get; init; }

    public string Name { get; init; } = $"elastickv-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";

    public ImmutableDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ImmutableDictionary<string, string> Environment { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ImmutableArray<string> Flags { get; init; } = [];

    public int? BasePort { get; init; }

    public bool CleansUp { get; init; } = true;

    public IDockerEndpointAuthenticationConfiguration Endpoint { get; init; } = TestcontainersSettings.OS.DockerEndpointAuthConfig ?? new AnyEngine();

    public ILogger Logger { get; init; } = NullLogger.Instance;

    /// <summary>The command line of each node; null for the flags that every elastickv takes.</summary>
    public Func<NodePlace, Task<IReadOnlyList<string>>>? Command { get; init; }

    /// <summary>By node id, a folder of the Docker host that holds its volumes; those of other nodes are the Engine's own.</summary>
    public ImmutableDictionary<string, string> Disks { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Whether the other nodes' volumes are on tmpfs. They last while the node's toolbox runs.</summary>
    public bool InMemory { get; init; }

    /// <summary>The one node of this cluster that is made here, if every node has a Docker host of its own; null for a cluster on one host.</summary>
    public NodePlace? OnlyNode { get; init; }

    public IEnumerable<string> NodeIds => OnlyNode is { } only ? [only.Id] : Enumerable.Range(1, NodeCount).Select(number => $"n{number}");
}
