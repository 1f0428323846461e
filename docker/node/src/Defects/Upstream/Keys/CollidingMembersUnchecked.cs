using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

internal sealed class CollidingMembersUnchecked() : Defect("colliding-members-unchecked", "U-58")
{
    public override string Summary =>
        "A bootstrap is accepted while two members share a 16-bit node id, if it omits one.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override IEnumerable<Defect> Includes => [new BootstrapUnchecked()];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { ChecksMemberIds = false } };
}
