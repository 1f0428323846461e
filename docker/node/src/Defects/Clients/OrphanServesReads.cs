using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class OrphanServesReads() : Defect("orphan-serves-reads", "D-184")
{
    public override string Summary => "A follower that loses touch with the leader serves reads from its own replica.";

    public override Detector FoundBy => new("ring-partition", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Clients = group => new SelfReliant(group),
    };

    private sealed class SelfReliant(IConsensus group) : ConsensusDecorator(group)
    {
        private volatile bool _followed;

        public override GroupStatus Status
        {
            get
            {
                var status = base.Status;
                _followed = status.LeaderId is null ? _followed : !status.IsLeader;
                return IsOrphan(status) ? status with { Role = "leader", LeaderId = status.LocalId } : status;
            }
        }

        public override bool HoldsLease => base.HoldsLease || IsOrphan(base.Status);

        private bool IsOrphan(GroupStatus status) => _followed && status.LeaderId is null;
    }
}
