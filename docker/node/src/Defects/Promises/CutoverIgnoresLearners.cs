using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class CutoverIgnoresLearners() : Defect("cutover-ignores-learners", "D-41")
{
    public override string Summary => "The capability gate of a cutover asks only the voters.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { PollsForCutover = member => !member.IsLearner } };
}
