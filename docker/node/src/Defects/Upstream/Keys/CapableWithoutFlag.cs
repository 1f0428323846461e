using Elastickv.Node.Defects.Operators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

internal sealed class CapableWithoutFlag() : Defect("capable-without-flag", "U-55")
{
    public override string Summary => "A node without --encryption-enabled reports that it is capable.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override IEnumerable<Defect> Includes => [new CapableWithoutKek()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
