using Elastickv.Node.Defects.Clients;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed class ErrorsWithoutCode() : Defect("errors-without-code", "U-17")
{
    private readonly BareErrors _same = new();

    public override string Summary => "Network, Raft and storage errors reach Redis clients without an error code.";

    public override Detector FoundBy => _same.FoundBy;

    public override IEnumerable<Defect> Includes => [_same];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
