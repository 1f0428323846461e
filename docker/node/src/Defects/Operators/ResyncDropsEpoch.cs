using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class ResyncDropsEpoch() : Defect("resync-drops-epoch", "D-94")
{
    public override string Summary =>
        "A rebuilt sidecar has epoch 0 for every key, regardless of the epochs that the node has used.";

    public override Detector FoundBy => new("wiped-after-restart", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { RebuiltSidecar = path => new Reborn(path) };

    private sealed class Reborn(string path) : SidecarFile(path)
    {
        public override void Write(Sidecar sidecar) => base.Write(sidecar.Keys.Aggregate(sidecar, (rebuilt, key) => rebuilt.WithKey(key.Key, key.Value with { LocalEpoch = 0 })));
    }
}
