using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class BarrierStuck() : Defect("barrier-stuck", "H-11")
{
    public override string Summary =>
        "The write barrier stays closed after the Raft cutover, so the leader rejects clients until it restarts.";

    public override Detector FoundBy => new("rollout-quiet", "live");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Barrier = () => new Stuck() };

    private sealed class Stuck : StickyBarrier
    {
        protected override bool Sticks => true;
    }
}
