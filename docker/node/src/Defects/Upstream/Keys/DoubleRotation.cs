using Elastickv.Node.Defects.Rotation;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>The leader proposes every well-formed rotation. A second key under one id halts every replica.</summary>
internal sealed class DoubleRotation() : Defect("rotation-proposed-twice", "U-38")
{
    public override string Summary =>
        "Two rotations with different keys under one id are both proposed; all nodes halt and cannot restart.";

    public override Detector FoundBy => new("double-rotation", "refusals");

    public override IEnumerable<Defect> Includes => [new KeyIdReused()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
