using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class RetirementNotStored() : Defect("retirement-not-stored", "D-85")
{
    public override string Summary => "A retired key is unloaded, but stays in the sidecar.";

    public override Detector FoundBy => new("rewrite-and-retire", "key-operations");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new Growing(path) };

    private sealed class Growing(string path) : SidecarFile(path)
    {
        public override void Write(Sidecar sidecar) =>
            base.Write(Read() is { } old ? sidecar with { Keys = old.Keys.SetItems(sidecar.Keys) } : sidecar);
    }
}
