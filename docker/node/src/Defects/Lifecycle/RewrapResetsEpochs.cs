using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class RewrapResetsEpochs() : Defect("rewrap-resets-epochs", "D-151")
{
    public override string Summary => "A rewrap stores each key with epoch 0.";

    public override Detector FoundBy => new("rewrap-kek", "writer-registry");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Resetting(parts) };

    private sealed class Resetting(CipherParts parts) : NodeCipher(parts)
    {
        public override void Save(Sidecar next)
        {
            var rewrapped = next.Keys.Where(key => Sidecar.Keys.TryGetValue(key.Key, out var old)
                && !old.Wrapped.AsSpan().SequenceEqual(key.Value.Wrapped.AsSpan()));
            base.Save(rewrapped.Aggregate(next, (all, key) => all.WithKey(key.Key, key.Value with { LocalEpoch = 0 })));
        }
    }
}
