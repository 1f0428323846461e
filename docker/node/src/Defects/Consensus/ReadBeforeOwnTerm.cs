using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class ReadBeforeOwnTerm() : Defect("read-before-own-term", "D-184")
{
    public override string Summary =>
        "A new leader serves reads before committing an entry of its own term, so it misses its predecessor's last "
        + "writes.";

    public override Detector FoundBy => new("slow-succession", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Readers = group => new Eager(group) };

    private sealed class Eager(IConsensus group) : ConsensusDecorator(group)
    {
        private GroupStatus? _elected;

        /// <summary>Wrongly claims the lease from election until the new leader's first commit.</summary>
        public override bool HoldsLease
        {
            get
            {
                var status = Status;
                if (status.IsLeader && status.Term != _elected?.Term)
                    _elected = status;
                return base.HoldsLease || (status.IsLeader && status.CommitIndex < status.LastLogIndex && status.CommitIndex == _elected!.CommitIndex);
            }
        }
    }
}
