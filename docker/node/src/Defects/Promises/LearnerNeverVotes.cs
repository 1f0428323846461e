using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class LearnerNeverVotes() : Defect("learner-never-votes", "D-127")
{
    public override string Summary =>
        "A member that takes itself for a learner ignores vote requests, even if it has only missed its promotion.";

    public override Detector FoundBy => new("promotion-missed", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Core = (config, initial, random) => new Abstaining(config, initial, random) };

    private sealed class Abstaining(RaftConfig config, InitialState initial, Random random)
        : RaftCore(config, initial, random)
    {
        private protected override void HandleVoteRequest(Message message)
        {
            if (!Members.Any(member => member.Id == Id && member.IsLearner))
                base.HandleVoteRequest(message);
        }
    }
}
