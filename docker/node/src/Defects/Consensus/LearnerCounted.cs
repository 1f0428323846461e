using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class LearnerCounted() : Defect("learner-counted", "D-182")
{
    public override string Summary => "The leader counts a learner's acknowledgement towards its quorum.";

    public override Detector FoundBy => new("raft-windows", "progress");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Core = (config, initial, random) => new Counting(config, initial, random) };

    private sealed class Counting(RaftConfig config, InitialState initial, Random random)
        : RaftCore(config, initial, random)
    {
        protected override ulong ReachedByMajority() => Members.Select(member => member.Match).OrderDescending()
            .ElementAt(Members.Count(member => !member.IsLearner) / 2);
    }
}
