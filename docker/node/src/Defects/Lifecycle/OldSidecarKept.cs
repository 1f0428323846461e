using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class OldSidecarKept() : Defect("old-sidecar-kept", "D-96")
{
    public override string Summary => "A rewrap or a retirement leaves the old sidecar as keys.json.bak.";

    public override Detector FoundBy => new("rewrap-kek", "key-operations");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new BackedUp(path) };

    private sealed class BackedUp(string path) : SidecarFile(path)
    {
        public override void Write(Sidecar sidecar)
        {
            if (Read()?.Keys.Any(old => !sidecar.Keys.TryGetValue(old.Key, out var key)
                || !key.Wrapped.AsSpan().SequenceEqual(old.Value.Wrapped.AsSpan())) == true)
            {
                File.Copy(Path, $"{Path}.bak", overwrite: true);
            }

            base.Write(sidecar);
        }
    }
}
