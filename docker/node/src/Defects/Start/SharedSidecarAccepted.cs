using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class SharedSidecarAccepted() : Defect("shared-sidecar-accepted", "D-107")
{
    public override string Summary => "A world-readable sidecar is accepted.";

    public override Detector FoundBy => new("sidecar-matrix", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new Careless(path) };

    private sealed class Careless(string path) : SidecarFile(path)
    {
        public override void RequirePrivate()
        {
        }
    }
}
