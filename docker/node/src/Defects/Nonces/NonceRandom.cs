using System.Security.Cryptography;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class NonceRandom() : Defect("nonce-random", "D-02")
{
    public override string Summary => "Nonces are random instead of being built from node id, epoch and counter.";

    public override Detector FoundBy => new("rollout-quiet", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new NodeCipher(parts with { Nonces = (node, epoch, ceiling) => new Dice(node, epoch, ceiling) }) };

    private sealed class Dice(ushort nodeId16, ushort localEpoch, ulong ceiling) : NonceFactory(nodeId16, localEpoch, ceiling)
    {
        public override void Next(Span<byte> nonce) => RandomNumberGenerator.Fill(nonce);
    }
}
