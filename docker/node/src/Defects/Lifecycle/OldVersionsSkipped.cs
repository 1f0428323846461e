using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class OldVersionsSkipped() : Defect("old-versions-skipped", "D-30")
{
    public override string Summary => "A rewrite re-encrypts only each key's newest version.";

    public override Detector FoundBy => new("rewrite-and-retire", "key-operations");

    public override NodeSeams Plant(NodeSeams seams) => seams with { RewritesOldVersions = false };
}
