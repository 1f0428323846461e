using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class NonceFactoryShared() : Defect("nonce-factory-shared", "D-60")
{
    public override string Summary =>
        "Raft proposals use the store's nonce generator, so their nonces carry the storage key's epoch, not the Raft "
        + "key's.";

    public override Detector FoundBy => new("restart-after-entry", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Thrifty(parts) };

    private sealed class Thrifty(CipherParts parts) : NodeCipher(parts)
    {
        public override void Seal(ReadOnlySpan<byte> payload, Span<byte> destination) =>
            RaftEnvelope.Seal(Keys.Get(Sidecar.ActiveRaft), Sidecar.ActiveRaft, Values.State!.Nonces, payload, destination);
    }
}
