using System.Text;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class FutureSidecarAccepted() : Defect("future-sidecar-accepted", "D-108")
{
    public override string Summary => "A sidecar with a newer format version is read as if it had the current one.";

    public override Detector FoundBy => new("sidecar-matrix", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new Bold(path) };

    private sealed class Bold(string path) : SidecarFile(path)
    {
        public override Sidecar? Read() => Exists
            ? SidecarReader.Read(Encoding.UTF8.GetBytes(File.ReadAllText(Path).Replace("\"version\":3", "\"version\":2", StringComparison.Ordinal)))
            : null;
    }
}
