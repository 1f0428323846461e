using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Proto;

namespace Elastickv.Node.Defects.Operators;

internal sealed class OldValuesForgotten() : Defect("old-values-forgotten", "D-165")
{
    public override string Summary =>
        "A storage key is retired without counting the values that are still encrypted under it.";

    public override Detector FoundBy => new("rewrite-and-retire", "admin");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Admin = seams.Admin with { Keeping = state => new Careless(state) } };

    private sealed class Careless(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override StoreReport VerifyStore()
        {
            var report = base.VerifyStore().Clone();
            report.ValuesPerDek.Clear();
            report.SnapshotValuesPerDek.Clear();
            report.RewriteFinished = true;
            return report;
        }
    }
}
