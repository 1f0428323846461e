using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class EpochNeedsStorageEnvelope() : Defect("epoch-needs-storage-envelope", "D-05")
{
    public override string Summary => "A node that starts with only the log encrypted uses epoch 0, so nonces repeat.";

    public override Detector FoundBy => new("raft-before-storage", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Cipher = parts => parts.Sidecar is { StorageEnvelopeActive: false, RaftEnvelopeCutoverIndex: > 0 }
            ? new NodeCipher(parts with { Nonces = (node, _, ceiling) => new NonceFactory(node, 0, ceiling) })
            : seams.Cipher(parts),
    };
}
