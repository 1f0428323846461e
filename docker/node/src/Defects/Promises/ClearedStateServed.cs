using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class ClearedStateServed() : Defect("cleared-state-served", "D-16")
{
    public override string Summary => "An envelope whose state bits were cleared is taken for a cleartext value.";

    public override Detector FoundBy => new("edited-files", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Trusting(sealer) };

    private sealed class Trusting(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override bool IsRebadged(ulong expireAt, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) => false;
    }
}
