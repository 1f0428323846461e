using System.Collections.Immutable;
using System.Security.Cryptography;
using DotNet.Testcontainers.Configurations;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Testcontainers.Elastickv;

/// <summary>The settings collected by <see cref="ElastickvClusterBuilder"/>.</summary>
internal sealed record ClusterConfiguration
{
    public const int KekSize = 32;

    public required string Image { get; init; }

    public string? Toolbox { get; init; }

    public int NodeCount { get; init; } = 3;

    public int Groups { get; init; } = 1;

    public bool IsEncrypted { get; init; }

    public byte[] Kek { get; init; } = RandomNumberGenerator.GetBytes(KekSize);

    /// <summary>The replacement KEK; null for none.</summary>
    public byte[]? NextKek { get; init; }

    public string Name { get; init; } = $"elastickv-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";

    public ImmutableDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ImmutableDictionary<string, string> Environment { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ImmutableArray<string> Flags { get; init; } = [];

    public int? BasePort { get; init; }

    public bool OpensPorts { get; init; }

    public bool CleansUp { get; init; } = true;

    public IDockerEndpointAuthenticationConfiguration Endpoint { get; init; } = TestcontainersSettings.OS.DockerEndpointAuthConfig ?? new AnyEngine();

    public ILogger Logger { get; init; } = NullLogger.Instance;

    /// <summary>A factory for each node's command line; null for the standard flags.</summary>
    public Func<NodePlace, Task<IReadOnlyList<string>>>? Command { get; init; }

    /// <summary>
    /// The host folder that backs each node's volumes, by node id. Other nodes use ordinary Docker volumes.
    /// </summary>
    public ImmutableDictionary<string, string> Disks { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>
    /// Whether volumes without a host folder use tmpfs. Their contents last while the node's toolbox runs.
    /// </summary>
    public bool InMemory { get; init; }

    /// <summary>The only node to create on this host in a multi-host cluster; null for a single-host cluster.</summary>
    public NodePlace? OnlyNode { get; init; }

    public IEnumerable<string> NodeIds => OnlyNode is { } only ? [only.Id] : Enumerable.Range(1, NodeCount).Select(number => $"n{number}");
}
