using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class EpochWraps() : Defect("epoch-wraps", "D-06")
{
    public override string Summary => "An exhausted epoch starts again from 0.";

    public override Detector FoundBy => new("start-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new Wrapping(path) };

    private sealed class Wrapping(string path) : SidecarFile(path)
    {
        public override Sidecar? Read() => base.Read() is { } sidecar
            ? sidecar.Keys.Where(key => key.Value.LocalEpoch == ushort.MaxValue)
                .Aggregate(sidecar, (all, key) => all.WithKey(key.Key, key.Value with { LocalEpoch = 0 }))
            : null;
    }
}
