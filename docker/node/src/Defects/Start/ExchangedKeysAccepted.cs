using System.Collections.Immutable;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class ExchangedKeysAccepted() : Defect("exchanged-keys-accepted", "H-12")
{
    public override string Summary =>
        "Wrapped keys are not bound to their id or purpose, so swapping two in the sidecar goes unnoticed.";

    public override Detector FoundBy => new("sidecar-matrix", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Sidecar = path => new Unbound(path) };

    private sealed class Unbound(string path) : SidecarFile(path)
    {
        public override Sidecar? Read() => base.Read() is { } sidecar
            ? sidecar with { Keys = sidecar.Keys.ToImmutableSortedDictionary(key => key.Key, key => key.Value with { Binding = [] }) }
            : null;
    }
}
