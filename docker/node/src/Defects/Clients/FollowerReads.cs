using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class FollowerReads() : Defect("follower-reads", "D-184")
{
    public override string Summary => "Every node serves reads from its local store, even when it is not the leader.";

    public override Detector FoundBy => new("stale-leader", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Readers = group => new Everyone(group) };

    private sealed class Everyone(IConsensus group) : ConsensusDecorator(group)
    {
        public override GroupStatus Status => base.Status with { Role = "leader" };

        public override bool HoldsLease => true;
    }
}
