using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class NewcomerUnchecked() : Defect("newcomer-unchecked", "H-08")
{
    public override string Summary =>
        "The leader adds a member to an encrypted cluster without checking that it can decrypt.";

    public override Detector FoundBy => new("incapable-joins", "admin");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Admin = seams.Admin with { Admitting = state => new BlankState(state) } };
}
