using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class NonceFactoryDoubled() : Defect("nonce-factory-doubled", "D-60")
{
    public override string Summary => "Two independent counters generate nonces for the same key.";

    public override Detector FoundBy => new("rollout-quiet", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new NodeCipher(parts with { Nonces = (node, epoch, ceiling) => new Twins(node, epoch, ceiling) }) };

    private sealed class Twins(ushort nodeId16, ushort localEpoch, ulong ceiling) : NonceFactory(nodeId16, localEpoch, ceiling)
    {
        private readonly NonceFactory _other = new(nodeId16, localEpoch, ceiling);
        private int _calls;

        public override void Next(Span<byte> nonce)
        {
            if (Interlocked.Increment(ref _calls) % 2 == 0)
                _other.Next(nonce);
            else
                base.Next(nonce);
        }
    }
}
