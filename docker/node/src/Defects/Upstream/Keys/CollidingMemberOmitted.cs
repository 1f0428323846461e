using Elastickv.Node.Defects.Promises;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a bootstrap may omit one of two colliding members. No scenario shows it in the upstream profile, which adds
/// only a member that answers.
/// </summary>
internal sealed class CollidingMemberOmitted() : Plantable("U-58")
{
    public override IEnumerable<Plantable> Includes => [new CollidingMembersUnchecked()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
