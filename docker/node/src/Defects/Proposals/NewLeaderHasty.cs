using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class NewLeaderHasty() : Defect("new-leader-hasty", "H-01")
{
    public override string Summary =>
        "A new leader proposes before it has applied the Raft cutover in its log, so cleartext entries follow the "
        + "cutover.";

    public override Detector FoundBy => new("cutover-inherited", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Proposer = (append, sealer, firstId, barrier) => new Hasty(append, sealer, firstId, barrier) };

    private sealed class Hasty(Func<ReadOnlyMemory<byte>, ProposalResult> append, IProposalSealer sealer, ulong firstId, QuiescenceBarrier barrier) : Proposer(append, sealer, firstId, barrier)
    {
        protected override bool KnowsCutover => true;
    }
}
