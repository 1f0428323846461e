using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class NonceCountRestarts() : Defect("nonce-count-restarts", "D-04")
{
    public override string Summary => "The nonce counter wraps around after 32 values.";

    public override Detector FoundBy => new("rollout-quiet", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new NodeCipher(parts with { Nonces = (node, epoch, ceiling) => new Forgetful(node, epoch, ceiling) }) };

    private sealed class Forgetful(ushort nodeId16, ushort localEpoch, ulong ceiling) : NonceFactory(nodeId16, localEpoch, ceiling)
    {
        private const int Values = 32;

        public override void Next(Span<byte> nonce)
        {
            base.Next(nonce);
            nonce[4..^1].Clear();
            nonce[^1] = (byte)(1 + (nonce[^1] % Values));
        }
    }
}
