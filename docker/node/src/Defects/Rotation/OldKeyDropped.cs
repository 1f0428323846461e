using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Rotation;

internal sealed class OldKeyDropped() : Defect("old-key-dropped", "D-162")
{
    public override string Summary =>
        "A storage key rotation deletes the old key while older values are still encrypted under it.";

    public override Detector FoundBy => new("rollout-quiet", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Tidy(parts) };

    private sealed class Tidy(CipherParts parts) : NodeCipher(parts)
    {
        public override void Save(Sidecar next)
        {
            var old = Sidecar.ActiveStorage;
            base.Save(old == 0 ? next : next.WithoutInactiveKey(old));
            if (!Sidecar.Keys.ContainsKey(old))
                Keys.Delete(old);
        }
    }
}
