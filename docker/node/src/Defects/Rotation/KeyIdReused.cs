using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Rotation;

internal sealed class KeyIdReused() : Defect("key-id-reused", "D-147")
{
    public override string Summary =>
        "A rotation to a key id that is in use is proposed instead of rejected, which halts every replica.";

    public override Detector FoundBy => new("admin-abuse", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Admin = seams.Admin with { KeyInUse = (_, _) => null } };
}
