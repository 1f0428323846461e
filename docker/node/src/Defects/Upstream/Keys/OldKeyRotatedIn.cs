using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a rotation that gives a used key a new id is proposed. The check at apply then halts every node for good.
/// </summary>
internal sealed class OldKeyRotatedIn() : Plantable("U-142")
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { RequiresNewKey = false } };
}
