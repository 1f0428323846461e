using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class BarrierLeftShut() : Defect("barrier-left-shut", "H-11")
{
    public override string Summary =>
        "If the Raft cutover call is cancelled while its marker is in the log, the write barrier stays closed until "
        + "the leader restarts.";

    public override Detector FoundBy => new("cutover-cut-short", "live");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with { Patience = caller => caller },
        Barrier = () => new LeftShut(),
    };

    private sealed class LeftShut : StickyBarrier
    {
        protected override bool Sticks => IsGivenUp;
    }
}
