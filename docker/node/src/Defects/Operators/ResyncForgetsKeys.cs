using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class ResyncForgetsKeys() : Defect("resync-forgets-keys", "D-91")
{
    public override string Summary =>
        "A sidecar resync returns only the active keys, so the node cannot read values encrypted under older ones.";

    public override Detector FoundBy => new("wiped-sidecar", "sidecars");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Admin = seams.Admin with { Telling = state => new Terse(state) } };

    private sealed class Terse(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override Sidecar? ReadSidecar() => base.ReadSidecar() is { } sidecar ? sidecar.Keys.Keys.Aggregate(sidecar, (left, id) => left.WithoutInactiveKey(id)) : null;
    }
}
