using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a missing sidecar skips all startup guards except the check of the newest snapshot's raft cutover.
/// </summary>
internal sealed class LostSidecarAccepted() : Defect("lost-sidecar-accepted", "U-12")
{
    public override string Summary =>
        "A node starts without its sidecar, then stores cleartext, skips encrypted entries or halts at the next "
        + "rotation.";

    public override Detector FoundBy => new("wiped-sidecar", "refusals");

    public override IEnumerable<Defect> Includes => [new KeylessApply()];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksMissingSidecar = false } };
}
