using Elastickv.Node.Defects.Upstream.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a node that stops just after a storage key rotation cannot restart. Startup requires a writer registration
/// under the new key, which is made up to a second after the rotation.
/// </summary>
internal sealed class EpochRowRequired() : Defect("epoch-row-required", "U-06")
{
    public override string Summary =>
        "A node that stops after a storage key rotation, before it has registered under the new key, cannot restart.";

    public override Detector FoundBy => new("restart-after-rotation", "refusals");

    public override IEnumerable<Defect> Includes => [new StrangersRegistered()];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { CheckRegistry = Check }, RegistersAtOnce = false };

    private static void Check(StartState start) => RegistryRowGuard.Require(start, start.Sidecar.ActiveStorage);
}
