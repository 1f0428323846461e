using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class SealedBeforeCutover() : Defect("sealed-before-cutover", "D-29")
{
    public override string Summary =>
        "Values are encrypted as soon as a key exists, before the storage cutover confirms that every node can read "
        + "them.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Eager(sealer) };

    private sealed class Eager(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override bool IsSealing => base.IsSealing || Inner is ValueSealer { State.KeyId: not 0 };
    }
}
