using Elastickv.Node.Defects.Start;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a node starts without its sidecar. The profile's checkpoint still refuses it until a snapshot is newer than
/// the last key change.
/// </summary>
internal sealed class SidecarLostAfterSnapshot() : Plantable("U-12")
{
    public override IEnumerable<Plantable> Includes => [new LostSidecarAccepted()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
