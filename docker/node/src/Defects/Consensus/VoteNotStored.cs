using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class VoteNotStored() : Defect("vote-not-stored", "D-81")
{
    public override string Summary =>
        "A node does not persist its vote, so after a restart it can vote twice in one term.";

    public override Detector FoundBy => new("rollout-quiet", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Core = (config, initial, random) => new Forgetful(config, initial, random) };

    private sealed class Forgetful(RaftConfig config, InitialState initial, Random random) : RaftCore(config, initial, random)
    {
        protected override HardState StateToStore() => base.StateToStore() with { Vote = 0 };
    }
}
