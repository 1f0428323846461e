using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class SecondBootstrapProposed() : Defect("second-bootstrap-proposed", "H-05")
{
    public override string Summary =>
        "A second bootstrap with different keys is proposed instead of rejected, which halts every replica.";

    public override Detector FoundBy => new("admin-abuse", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Admin = seams.Admin with { Founding = state => new BlankState(state) } };
}
