using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Files;
using Elastickv.Node.Seams;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Node.Defects.Disks;

internal sealed class SidecarUnsynced() : Defect("sidecar-unsynced", "D-80")
{
    public override string Summary =>
        "A changed sidecar is renamed into place without an fsync, so a power loss discards the change.";

    public override Detector FoundBy => new("power-loss-each-step", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new SidecarFile(path, new Buffered()) };

    private sealed class Buffered : IFileOperations
    {
        public SafeFileHandle CreateExclusive(string path) => FileOperations.Instance.CreateExclusive(path);

        public void Write(SafeFileHandle file, ReadOnlySpan<byte> content, long offset) => FileOperations.Instance.Write(file, content, offset);

        public void Sync(SafeFileHandle file)
        {
        }

        public void Rename(string from, string to) => FileOperations.Instance.Rename(from, to);

        public void SyncDirectory(string directory)
        {
        }

        public void Delete(string path) => FileOperations.Instance.Delete(path);
    }
}
