using Elastickv.Node.Defects.Clients;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed class ForwardExecutedTwice() : Defect("forward-executed-twice", "U-03")
{
    private readonly ForwardRetried _same = new();

    public override string Summary =>
        "A follower resends a forwarded Redis command when the leader's response is late or lost, so it can run twice.";

    public override Detector FoundBy => _same.FoundBy;

    public override IEnumerable<Defect> Includes => [_same];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
