using System.Collections.Immutable;

namespace Elastickv.Node.Configuration;

/// <summary>One Raft group of this node.</summary>
/// <param name="Address">Where this node serves the group's Raft and gRPC.</param>
/// <param name="Founders">The initial members; empty if this node does not bootstrap.</param>
internal sealed record GroupSpec(ulong Id, string Address, ImmutableArray<GroupMember> Founders);
