using System.Collections.Immutable;
using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>A member of the cluster as one particular node is told to reach it: itself by its own ports, the others through links.</summary>
/// <param name="Id">The member's <c>--raftId</c>.</param>
/// <param name="Raft">Its Raft and gRPC address, <c>host:port</c>.</param>
/// <param name="Redis">Its Redis address, <c>host:port</c>.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodePeer(string Id, string Raft, string Redis)
{
    /// <summary>Its Raft addresses in the groups from 2 on.</summary>
    public ImmutableArray<string> OtherGroups { get; init; } = [];

    /// <summary>Its Raft address in each group, the default group first.</summary>
    internal ImmutableArray<string> Groups => [Raft, .. OtherGroups];

    /// <summary>Its DynamoDB address, <c>host:port</c>; empty for none.</summary>
    public string Dynamo { get; init; } = "";

    /// <summary>Its S3 address, <c>host:port</c>; empty for none.</summary>
    public string S3 { get; init; } = "";

    /// <summary>Its SQS address, <c>host:port</c>; empty for none.</summary>
    public string Sqs { get; init; } = "";

    /// <summary>The address under which it is added to the group when it joins, if that is not <see cref="Raft"/>.</summary>
    public string? MembershipAddress { get; init; }
}
