using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class StorageEnvelopeSkipped() : Defect("storage-envelope-skipped", "D-102")
{
    public override string Summary => "Values are stored as cleartext after the storage cutover.";

    public override Detector FoundBy => new("rollout-quiet", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Idle(sealer) };

    private sealed class Idle(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override bool IsSealing => false;
    }
}
