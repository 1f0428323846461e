using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Rotation;

internal sealed class RotationForgetsEpoch() : Defect("rotation-forgets-epoch", "D-151")
{
    public override string Summary =>
        "A rotated key is recorded with epoch 0 regardless of the node's current epoch, so the node refuses its next "
        + "start.";

    public override Detector FoundBy => new("restart-after-entry", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Forgetful(parts) };

    private sealed class Forgetful(CipherParts parts) : NodeCipher(parts)
    {
        public override SidecarKey Describe(uint id, Purpose purpose, ReadOnlySpan<byte> wrapped, ReadOnlySpan<byte> key) =>
            base.Describe(id, purpose, wrapped, key) with { LocalEpoch = 0 };
    }
}
