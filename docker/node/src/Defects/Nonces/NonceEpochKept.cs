using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class NonceEpochKept() : Defect("nonce-epoch-kept", "D-05")
{
    public override string Summary => "The epoch in nonces is not incremented on restart, so nonces repeat.";

    public override Detector FoundBy => new("compaction-then-restart", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new NodeCipher(parts with { Nonces = (node, _, ceiling) => new NonceFactory(node, 0, ceiling) }) };
}
