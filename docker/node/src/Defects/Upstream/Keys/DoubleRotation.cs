using Elastickv.Node.Defects.Rotation;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: the leader proposes a rotation even if its key id is taken. Two different keys with one id halt every
/// replica.
/// </summary>
internal sealed class DoubleRotation() : Defect("rotation-proposed-twice", "U-38")
{
    public override string Summary =>
        "Two rotations with different keys under one id are both proposed; all nodes halt and cannot restart.";

    public override Detector FoundBy => new("double-rotation", "refusals");

    public override IEnumerable<Defect> Includes => [new KeyIdReused()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
