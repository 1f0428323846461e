using Elastickv.Node.Admin.Services;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class CollidingMembersUnchecked() : Defect("colliding-members-unchecked", "D-09")
{
    public override string Summary =>
        "A bootstrap is accepted while two members share a 16-bit node id, if it omits one.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override IEnumerable<string> Wraps => [nameof(AdminSteps.CheckFounders)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with { ChecksMemberIds = false, CheckFounders = (_, _) => Task.CompletedTask },
    };
}
