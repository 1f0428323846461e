using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class DroppedFlagsAccepted() : Defect("dropped-flags-accepted", "H-09")
{
    public override string Summary =>
        "A node started on an encrypted data directory without its encryption flags runs unencrypted.";

    public override Detector FoundBy => new("flags-dropped", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { RequireClearDirectory = _ => { } };
}
