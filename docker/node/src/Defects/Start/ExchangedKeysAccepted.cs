using System.Collections.Immutable;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class ExchangedKeysAccepted() : Defect("exchanged-keys-accepted", "H-12")
{
    public override string Summary =>
        "Wrapped keys are not bound to their id or purpose, so swapping two in the sidecar goes unnoticed.";

    public override Detector FoundBy => new("sidecar-matrix", "refusals");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Sidecar)];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Sidecar = path => new Unbound(seams.Sidecar(path)) };

    private sealed class Unbound(SidecarFile file) : SidecarFile(file.Path)
    {
        public override void RequirePrivate() => file.RequirePrivate();

        public override void Write(Sidecar sidecar) => file.Write(sidecar);

        public override Sidecar? Read() => file.Read() is { } sidecar
            ? sidecar with { Keys = sidecar.Keys.ToImmutableSortedDictionary(key => key.Key, key => key.Value with { Binding = [] }) }
            : null;
    }
}
