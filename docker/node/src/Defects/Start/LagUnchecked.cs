using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class LagUnchecked() : Defect("lag-unchecked", "D-87")
{
    public override string Summary => "A missing or stale sidecar is not detected at startup.";

    public override Detector FoundBy => new("wiped-sidecar", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { RequireNoLag = (_, _, _, _) => { } };
}
