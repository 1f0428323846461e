using Elastickv.Node.Defects.Start;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: without <c>--encryptionSidecarPath</c>, a node does not detect that its disk is encrypted. The
/// profile's checkpoint still refuses it until a snapshot is newer than the last key change.
/// </summary>
internal sealed class SidecarPathDropped() : Defect("sidecar-path-dropped", "U-15")
{
    public override string Summary =>
        "A node starts on an encrypted disk without --encryptionSidecarPath and runs without keys.";

    public override Detector FoundBy => new("flags-dropped", "refusals");

    public override IEnumerable<Defect> Includes => [new DroppedFlagsAccepted(), new KeylessApply()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
