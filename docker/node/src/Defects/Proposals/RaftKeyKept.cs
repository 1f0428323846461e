using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class RaftKeyKept() : Defect("raft-key-kept", "D-56")
{
    public override string Summary => "After a Raft key rotation, the leader keeps encrypting with the old key.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Habitual(parts) };

    private sealed class Habitual(CipherParts parts) : NodeCipher(parts)
    {
        private readonly NonceFactory _nonces = new(parts.Identity.Id16, parts.Sidecar.ActiveRaft is not 0 and var id ? parts.Sidecar.Keys[id].LocalEpoch : (ushort)0);
        private uint _key;

        public override void Seal(ReadOnlySpan<byte> payload, Span<byte> destination)
        {
            _key = _key == 0 ? Sidecar.ActiveRaft : _key;
            RaftEnvelope.Seal(Keys.Get(_key), _key, _nonces, payload, destination);
        }
    }
}
