using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// A member's addresses as configured on one node: direct ports for the node itself, and fault-injecting links for the
/// others.
/// </summary>
/// <param name="Id">The member's <c>--raftId</c>.</param>
/// <param name="Raft">Its Raft and gRPC address, <c>host:port</c>.</param>
/// <param name="Redis">Its Redis address, <c>host:port</c>.</param>
internal sealed record NodePeer(string Id, string Raft, string Redis)
{
    /// <summary>The member's Raft addresses in groups 2 and up.</summary>
    public ImmutableArray<string> OtherGroups { get; init; } = [];

    /// <summary>The member's Raft address in each group, default group first.</summary>
    internal ImmutableArray<string> Groups => [Raft, .. OtherGroups];

    /// <summary>The DynamoDB address as <c>host:port</c>; empty for none.</summary>
    public string Dynamo { get; init; } = "";

    /// <summary>The S3 address as <c>host:port</c>; empty for none.</summary>
    public string S3 { get; init; } = "";

    /// <summary>The SQS address as <c>host:port</c>; empty for none.</summary>
    public string Sqs { get; init; } = "";

    /// <summary>
    /// The address with which the member is added to the group, if different from <see cref="Raft"/>.
    /// </summary>
    public string? MembershipAddress { get; init; }
}
