using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class BarrierReopened() : Defect("barrier-reopened", "D-52")
{
    public override string Summary =>
        "If the Raft cutover call is cancelled while its marker is in the log, the write barrier opens early and "
        + "cleartext entries follow the cutover.";

    public override Detector FoundBy => new("cutover-cut-short", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with { Patience = caller => caller },
        Barrier = () => new Hasty(),
    };

    private sealed class Hasty : QuiescenceBarrier
    {
        public override bool Refuses(ProposalKind kind)
        {
            OpenIfGivenUp();
            return base.Refuses(kind);
        }

        public override bool Holds(ProposalKind kind)
        {
            OpenIfGivenUp();
            return base.Holds(kind);
        }

        private void OpenIfGivenUp()
        {
            if (State == BarrierState.MarkerInLog && IsGivenUp)
                Open();
        }
    }
}
