using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Groups;

/// <summary>
/// Defect: a Raft group applies entries before the node's default group has applied an earlier encryption cutover or
/// key rotation. No scenario tests this, because only the process driver can delay one group.
/// </summary>
internal sealed class GroupAheadOfKeys() : Plantable("group-ahead-of-keys")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { GroupMessages = (_, group) => group };
}
