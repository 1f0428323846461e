using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Files;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Disks;

internal sealed class SidecarInPlace() : Defect("sidecar-in-place", "D-82")
{
    public override string Summary =>
        "The sidecar is truncated and rewritten in place, so a crash in between loses the node's keys.";

    public override Detector FoundBy => new("killed-at-each-step", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new Overwritten(path) };

    private sealed class Overwritten(string path) : SidecarFile(path)
    {
        public override void Write(Sidecar sidecar)
        {
            if (!Exists)
            {
                base.Write(sidecar);
                return;
            }

            using var file = File.OpenHandle(Path, FileMode.Truncate, FileAccess.Write, FileShare.ReadWrite);
            DurableSteps.Done(DurableStepKind.Written, Path);
            RandomAccess.Write(file, SidecarWriter.Write(sidecar), 0);
            RandomAccess.FlushToDisk(file);
            DurableSteps.Done(DurableStepKind.FileSynced, Path);
        }
    }
}
