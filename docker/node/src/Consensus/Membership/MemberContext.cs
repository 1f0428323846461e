using System.Text;
using Elastickv.Node.Configuration;
using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus.Membership;

/// <summary>
/// Encodes a membership entry's context: <c>raftId</c> if the address is already known, otherwise
/// <c>raftId=host:port</c>.
/// </summary>
internal static class MemberContext
{
    public static byte[] Encode(GroupMember member, bool isKnown) => Encoding.UTF8.GetBytes(isKnown ? member.Id : $"{member.Id}={member.Address}");

    /// <summary>Returns the member in an entry's context, or null if that has no address.</summary>
    public static GroupMember? Decode(ConfChange change) => Encoding.UTF8.GetString(change.Context.Span).Split('=') is [var id, var address]
        ? new GroupMember(id, address, change.Type == ConfChangeType.AddLearner)
        : null;
}
