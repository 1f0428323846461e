using Elastickv.Node.Defects.Operators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: the leader proposes every well-formed key bootstrap. A second bootstrap with different keys halts every
/// replica, even after restarts.
/// </summary>
internal sealed class DoubleBootstrap() : Defect("double-bootstrap", "U-10")
{
    public override string Summary =>
        "Two bootstraps with different keys are both proposed; all nodes halt and cannot restart.";

    public override Detector FoundBy => new("admin-abuse", "refusals");

    public override IEnumerable<Defect> Includes => [new SecondBootstrapProposed()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
