using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Proto;

namespace Elastickv.Node.Defects.Promises;

internal sealed class LogEntriesForgotten() : Defect("log-entries-forgotten", "D-164")
{
    public override string Summary => "A raft key is retired without counting the log entries under it.";

    public override Detector FoundBy => new("operator-commands", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Keeping = state => new Uncounted(state) } };

    private sealed class Uncounted(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override StoreReport VerifyStore()
        {
            var report = base.VerifyStore().Clone();
            report.LogEntriesPerDek.Clear();
            return report;
        }
    }
}
