using Elastickv.Node.Defects.Operators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

internal sealed class HaltingCallsProposed() : Defect("halting-calls-proposed", "U-56")
{
    public override string Summary =>
        "A stale or colliding registration, an unusable or reused key or a late bootstrap is proposed; all nodes halt.";

    public override Detector FoundBy => new("halting-call", "probes");

    public override IEnumerable<Defect> Includes => [new SecondBootstrapProposed()];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { ProposesUnchecked = true } };
}
