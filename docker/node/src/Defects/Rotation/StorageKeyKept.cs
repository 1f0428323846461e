using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Rotation;

internal sealed class StorageKeyKept() : Defect("storage-key-kept", "D-163")
{
    public override string Summary => "After a storage key rotation, new values are still encrypted under the old key.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Habitual(parts) };

    private sealed class Habitual(CipherParts parts) : NodeCipher(parts)
    {
        public override void Save(Sidecar next)
        {
            var before = Values.State;
            base.Save(next);
            if (before is { KeyId: not 0 } && Values.State is { } now)
                Values.State = now with { KeyId = before.KeyId };
        }
    }
}
