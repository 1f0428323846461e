using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class NonceNodeMissing() : Defect("nonce-node-missing", "D-09")
{
    public override string Summary => "All nodes put the same node id in their nonces.";

    public override Detector FoundBy => new("rollout-quiet", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new NodeCipher(parts with { Nonces = (_, epoch, ceiling) => new NonceFactory(0, epoch, ceiling) }) };
}
