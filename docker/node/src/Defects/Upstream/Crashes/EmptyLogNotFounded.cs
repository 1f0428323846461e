using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Crashes;

/// <summary>
/// Defect: a node with an empty WAL does not bootstrap. Upstream creates the WAL before saving the initial members.
/// </summary>
internal sealed class EmptyLogNotFounded() : Defect("U-88", "U-88")
{
    public override string Summary => "A node that crashes early in its first start restarts without members.";

    public override Detector FoundBy => new("crash-sweep", "live");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { FoundsOnEmptyLog = false } };
}
