using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class RaftSealedWithStorageKey() : Defect("raft-sealed-with-storage-key", "D-10")
{
    public override string Summary => "Raft entries are encrypted with the storage key instead of the Raft key.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Thrifty(parts) };

    private sealed class Thrifty(CipherParts parts) : NodeCipher(parts)
    {
        private readonly NonceFactory _nonces = new(parts.Identity.Id16, ushort.MaxValue);

        public override void Seal(ReadOnlySpan<byte> payload, Span<byte> destination) =>
            RaftEnvelope.Seal(Keys.Get(Sidecar.ActiveStorage), Sidecar.ActiveStorage, _nonces, payload, destination);
    }
}
