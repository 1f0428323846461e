using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class StartupRotationSkipped() : Defect("startup-rotation-skipped", "D-160")
{
    public override string Summary => "A node accepts --encryption-rotate-on-startup, but never rotates.";

    public override Detector FoundBy => new("build-upgrade", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { RotatesIfAsked = false } };
}
