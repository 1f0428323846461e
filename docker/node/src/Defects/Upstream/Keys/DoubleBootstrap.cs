using Elastickv.Node.Defects.Operators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// The leader proposes every well-formed bootstrap. A second one with other keys halts every replica, and again at
/// each start.
/// </summary>
internal sealed class DoubleBootstrap() : Defect("double-bootstrap", "U-10")
{
    public override string Summary =>
        "Two bootstraps with different keys are both proposed; all nodes halt and cannot restart.";

    public override Detector FoundBy => new("admin-abuse", "refusals");

    public override IEnumerable<Defect> Includes => [new SecondBootstrapProposed()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
