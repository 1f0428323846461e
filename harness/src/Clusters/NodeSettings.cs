using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// A node's startup settings. Paths and addresses are from the node's point of view, which differs from the suite's in
/// a container.
/// </summary>
internal sealed record NodeSettings
{
    public required string Id { get; init; }

    /// <summary>
    /// The Raft and gRPC address as <c>host:port</c>. Must match this node's entry in <see cref="Members"/>.
    /// </summary>
    public required string Address { get; init; }

    public required string RedisAddress { get; init; }

    public required string MetricsAddress { get; init; }

    /// <summary>
    /// The DynamoDB listen address. Always required: elastickv cannot disable the listener, and its default port
    /// collides on loopback.
    /// </summary>
    public required string DynamoAddress { get; init; }

    public required string S3Address { get; init; }

    public required string SqsAddress { get; init; }

    public required string DataDirectory { get; init; }

    public required string KekFile { get; init; }

    /// <summary>The key service that takes the place of <see cref="KekFile"/>; null for none.</summary>
    public string? KekUri { get => Tuning.KekUri; init => Tuning = Tuning with { KekUri = value }; }

    /// <summary>The file of the replacement KEK; null for none.</summary>
    public string? NextKekFile { get; init; }

    /// <summary>The path of <c>keys.json</c>, whose directory must exist.</summary>
    public required string SidecarPath { get; init; }

    /// <summary>All members, this node included, as this node sees them.</summary>
    public required ImmutableArray<NodePeer> Members { get; init; }

    public string? Defect { get; init; }

    /// <summary>Whether the encryption flags are left out.</summary>
    public bool Unencrypted { get => Tuning.Unencrypted; init => Tuning = Tuning with { Unencrypted = value }; }

    /// <summary>Arguments that follow the suite's own, and so override them.</summary>
    public ImmutableArray<string> ExtraArguments
    {
        get => Tuning.ExtraArguments;
        init => Tuning = Tuning with { ExtraArguments = value };
    }

    /// <summary>The pprof listen address; null to disable pprof.</summary>
    internal string? PprofAddress { get; init; }

    /// <summary>The pprof bearer token, which nodes require on non-loopback addresses.</summary>
    internal string? PprofToken { get; init; }

    internal NodeTuning Tuning { get; init; } = NodeTuning.Default;
}
