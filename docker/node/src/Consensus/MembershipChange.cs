using Elastickv.Node.Configuration;
using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus;

/// <summary>A request to add, promote or remove one member.</summary>
/// <param name="Member">The member; only additions need its address.</param>
/// <param name="PreviousIndex">The expected <see cref="GroupStatus.ConfigurationIndex"/>; 0 for any.</param>
/// <param name="LeastReplicated">The minimum match index that the member must have.</param>
public sealed record MembershipChange(ConfChangeType Type, GroupMember Member, ulong PreviousIndex = 0, ulong LeastReplicated = 0);
