using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class LeaseOutlivesTransfer() : Defect("lease-outlives-transfer", "D-182")
{
    public override string Summary => "A leader keeps its read lease while it transfers the leadership.";

    public override Detector FoundBy => new("raft-windows", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Lease = length => new Kept(length) };

    private sealed class Kept(long length) : LeaderLease(length)
    {
        public override void Bar(ulong term, long now)
        {
        }
    }
}
