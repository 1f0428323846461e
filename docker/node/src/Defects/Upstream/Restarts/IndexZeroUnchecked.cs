using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a sidecar with applied index 0 is not checked against the log. The profile's checkpoint still refuses it
/// until a snapshot is newer than the last key change.
/// </summary>
internal sealed class IndexZeroUnchecked() : Plantable("U-40")
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksIndexZero = false } };
}
