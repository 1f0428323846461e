using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class CutoverUnchecked() : Defect("cutover-unchecked", "D-40")
{
    public override string Summary => "A cutover is proposed without asking any member for its capability.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { PollsForCutover = _ => false } };
}
