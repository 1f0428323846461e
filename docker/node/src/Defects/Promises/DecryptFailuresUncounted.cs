using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class DecryptFailuresUncounted() : Defect("decrypt-failures-uncounted", "D-19")
{
    public override string Summary => "The metrics do not count values that fail to decrypt.";

    public override Detector FoundBy => new("edited-files", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Measuring = state => new Uncounted(state) } };

    private sealed class Uncounted(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override EncryptionCounters Counters =>
            base.Counters with { DecryptFailures = EncryptionCounters.None.DecryptFailures };
    }
}
