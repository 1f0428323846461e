using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class PartialFlagsMutate() : Defect("partial-flags-mutate", "D-157")
{
    public override string Summary => "The sidecar path alone lets a mutating call past the check of the flags.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Mutating = state => new Configured(state) } };

    private sealed class Configured(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        private static readonly KekWrapper Blank = new(new byte[DataKey.Size], "none");

        public override KekWrapper? Kek => base.Kek ?? (HasSidecarPath ? Blank : null);
    }
}
