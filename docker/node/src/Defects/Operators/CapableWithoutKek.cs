using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class CapableWithoutKek() : Defect("capable-without-kek", "H-06")
{
    public override string Summary =>
        "A node with a sidecar path but no KEK reports itself as encryption-capable, then halts on the first key.";

    public override Detector FoundBy => new("incapable-joins", "admin");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Admin = seams.Admin with { Telling = state => new Boastful(state) } };

    private sealed class Boastful(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        private static readonly KekWrapper Imagined = new(new byte[DataKey.Size], "nowhere");

        public override KekWrapper? Kek => base.Kek ?? (HasSidecarPath ? Imagined : null);
    }
}
