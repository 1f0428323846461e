using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Promises;

internal sealed class RewrapSkipsOldKeys() : Defect("rewrap-skips-old-keys", "D-97")
{
    public override string Summary => "A rewrap leaves the former data keys under the old KEK.";

    public override Detector FoundBy => new("rewrap-kek", "key-operations");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new ActiveOnly(parts) };

    private sealed class ActiveOnly(CipherParts parts) : NodeCipher(parts)
    {
        public override void Save(Sidecar next)
        {
            var former = Sidecar.Keys
                .Where(key => next.Keys.ContainsKey(key.Key) && key.Key != next.Active(key.Value.Purpose));
            base.Save(next with { Keys = next.Keys.SetItems(former) });
        }
    }
}
