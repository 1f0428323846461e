using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

/// <summary>
/// Defect: a node without its key file skips the startup checks, except the one for Raft log encryption in its newest
/// snapshot.
/// </summary>
internal sealed class LostSidecarAccepted() : Defect("lost-sidecar-accepted", "D-84")
{
    public override string Summary =>
        "A node starts without its sidecar, then stores cleartext, skips encrypted entries or halts at the next "
        + "rotation.";

    public override Detector FoundBy => new("wiped-sidecar", "refusals");

    public override IEnumerable<Defect> Includes => [new KeylessApply()];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksMissingSidecar = false } };
}
