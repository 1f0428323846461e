using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Groups;

/// <summary>
/// A group applies its entries while the node's default group has yet to apply an earlier cutover or rotation. It has
/// no scenario, because only the process driver can delay one group.
/// </summary>
internal sealed class GroupAheadOfKeys() : Plantable("group-ahead-of-keys")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { GroupMessages = (_, group) => group };
}
