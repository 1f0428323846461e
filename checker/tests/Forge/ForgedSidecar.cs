using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>The sidecar of a <see cref="Sketch"/>, read, for a test to change.</summary>
internal static class ForgedSidecar
{
    public static FoundSidecar Of(string node, string label = "final", Func<Sidecar, Sidecar>? change = null)
    {
        var image = Sketch.Node(node).Image(label);
        var file = SidecarFile.Of(image)!;
        var sidecar = SidecarReader.Read(file, out _)!;
        return new FoundSidecar(image, file, change?.Invoke(sidecar) ?? sidecar);
    }
}
