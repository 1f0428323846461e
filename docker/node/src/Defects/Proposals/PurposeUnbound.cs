using System.Buffers.Binary;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class PurposeUnbound() : Defect("purpose-unbound", "D-59")
{
    public override string Summary =>
        "A Raft entry's AAD omits its purpose, so an encrypted storage value could pass for an entry.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Loose(parts) };

    private sealed class Loose(CipherParts parts) : NodeCipher(parts)
    {
        private readonly NonceFactory _nonces = new(parts.Identity.Id16, parts.Sidecar.ActiveRaft is not 0 and var id ? parts.Sidecar.Keys[id].LocalEpoch : (ushort)0);

        public override void Seal(ReadOnlySpan<byte> payload, Span<byte> destination) =>
            Envelope.Seal(Keys.Get(Sidecar.ActiveRaft), Sidecar.ActiveRaft, flag: 0, _nonces, payload, Bound(Sidecar.ActiveRaft), destination);

        public override ReadOnlyMemory<byte> Open(ulong index, ReadOnlyMemory<byte> payload)
        {
            if (!IsActive || index <= Sidecar.RaftEnvelopeCutoverIndex)
                return payload;
            var envelope = Envelope.Parse(payload.Span);
            var opened = new byte[envelope.Ciphertext.Length];
            Keys.Get(envelope.KeyId).Open(envelope.Nonce, envelope.Ciphertext, envelope.Tag, opened, Bound(envelope.KeyId));
            return opened;
        }

        private static byte[] Bound(uint keyId)
        {
            var bound = new byte[1 + sizeof(uint)];
            bound[0] = Envelope.Version;
            BinaryPrimitives.WriteUInt32BigEndian(bound.AsSpan(1), keyId);
            return bound;
        }
    }
}
