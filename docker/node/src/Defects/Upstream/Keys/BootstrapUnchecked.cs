using Elastickv.Node.Defects.Operators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: bootstrap skips the capability check, and any node with a sidecar path reports itself capable.
/// </summary>
internal sealed class BootstrapUnchecked() : Defect("bootstrap-unchecked", "U-13")
{
    public override string Summary =>
        "A bootstrap is accepted while a member has no KEK; that member halts when it applies it.";

    public override Detector FoundBy => new("incapable-joins", "admin");

    public override IEnumerable<Defect> Includes => [new CapableWithoutKek()];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { CheckFounders = (_, _) => Task.CompletedTask } };
}
