using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class StaleRead() : Defect("stale-read", "D-184")
{
    public override string Summary =>
        "A deposed leader keeps serving reads without a quorum check until it learns of the new leader.";

    public override Detector FoundBy => new("stale-leader", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Clients = group => new Believer(group) };

    private sealed class Believer(IConsensus group) : ConsensusDecorator(group)
    {
        private volatile bool _believes;

        public override GroupStatus Status
        {
            get
            {
                var status = base.Status;
                _believes = status.IsLeader || (_believes && status.LeaderId is null);
                return _believes && !status.IsLeader ? status with { Role = "leader", LeaderId = status.LocalId } : status;
            }
        }

        public override bool HoldsLease => Status.IsLeader;
    }
}
