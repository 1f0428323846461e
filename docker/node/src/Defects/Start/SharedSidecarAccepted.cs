using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class SharedSidecarAccepted() : Defect("shared-sidecar-accepted", "D-107")
{
    public override string Summary => "The sidecar is written world-readable, and accepted so.";

    public override Detector FoundBy => new("rollout-quiet", "sidecars");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new Careless(path) };

    private sealed class Careless(string path) : SidecarFile(path)
    {
        public override void RequirePrivate()
        {
        }

        public override void Write(Sidecar sidecar)
        {
            base.Write(sidecar);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(Path,
                    File.GetUnixFileMode(Path) | UnixFileMode.GroupRead | UnixFileMode.OtherRead);
        }
    }
}
