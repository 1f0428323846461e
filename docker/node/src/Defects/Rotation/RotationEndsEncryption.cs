using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Rotation;

internal sealed class RotationEndsEncryption() : Defect("rotation-ends-encryption", "D-95")
{
    public override string Summary => "A storage key rotation turns storage encryption off.";

    public override Detector FoundBy => new("rollout-quiet", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Sloppy(parts) };

    private sealed class Sloppy(CipherParts parts) : NodeCipher(parts)
    {
        public override void Save(Sidecar next)
        {
            var isRotated = Sidecar.ActiveStorage != 0 && next.ActiveStorage != Sidecar.ActiveStorage;
            base.Save(isRotated ? next with { StorageEnvelopeActive = false } : next);
        }
    }
}
