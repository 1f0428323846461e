using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Proto;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class SnapshotsForgotten() : Defect("snapshots-forgotten", "D-165")
{
    public override string Summary => "A storage key is retired although the newest snapshot has values under it.";

    public override Detector FoundBy => new("key-operations-missed", "key-operations");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Keeping = state => new Uncounted(state) } };

    private sealed class Uncounted(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override StoreReport VerifyStore()
        {
            var report = base.VerifyStore().Clone();
            report.SnapshotValuesPerDek.Clear();
            return report;
        }
    }
}
