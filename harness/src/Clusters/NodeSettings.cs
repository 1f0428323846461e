using System.Collections.Immutable;
using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Everything a node is told at its start. Paths and addresses are as the node sees them, which in a container is not as the suite does.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodeSettings
{
    public required string Id { get; init; }

    /// <summary>Raft and gRPC, <c>host:port</c>; must be this node's entry in <see cref="Members"/>.</summary>
    public required string Address { get; init; }

    public required string RedisAddress { get; init; }

    public required string MetricsAddress { get; init; }

    /// <summary>A port nobody uses: the real node cannot do without its DynamoDB listener, and its default collides on loopback.</summary>
    public required string DynamoAddress { get; init; }

    public required string S3Address { get; init; }

    public required string SqsAddress { get; init; }

    public required string DataDirectory { get; init; }

    public required string KekFile { get; init; }

    /// <summary>The key service that takes the place of <see cref="KekFile"/>; null for none.</summary>
    public string? KekUri { get => Tuning.KekUri; init => Tuning = Tuning with { KekUri = value }; }

    /// <summary>The KEK that is to replace it; null for none.</summary>
    public string? NextKekFile { get; init; }

    /// <summary><c>keys.json</c>; its directory must exist.</summary>
    public required string SidecarPath { get; init; }

    /// <summary>All members, this node included, as this node sees them.</summary>
    public required ImmutableArray<NodePeer> Members { get; init; }

    /// <summary>Name of a planted defect; null for none.</summary>
    public string? Defect { get; init; }

    /// <summary>Whether the encryption flags are left out.</summary>
    public bool Unencrypted { get => Tuning.Unencrypted; init => Tuning = Tuning with { Unencrypted = value }; }

    /// <summary>Arguments that follow the suite's own, and so override them.</summary>
    public ImmutableArray<string> ExtraArguments
    {
        get => Tuning.ExtraArguments;
        init => Tuning = Tuning with { ExtraArguments = value };
    }

    /// <summary>Where it serves pprof; null for nowhere.</summary>
    internal string? PprofAddress { get; init; }

    /// <summary>The bearer token of pprof, which a node demands off loopback.</summary>
    internal string? PprofToken { get; init; }

    /// <summary>What is the same for all nodes of the cluster.</summary>
    internal NodeTuning Tuning { get; init; } = NodeTuning.Default;
}
