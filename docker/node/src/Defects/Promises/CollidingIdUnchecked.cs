using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class CollidingIdUnchecked() : Defect("colliding-id-unchecked", "D-09")
{
    public override string Summary => "A start does not check that the members have distinct 16-bit node ids.";

    public override Detector FoundBy => new("start-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksMemberIds = false } };
}
