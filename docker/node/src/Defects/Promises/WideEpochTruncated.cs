using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class WideEpochTruncated() : Defect("wide-epoch-truncated", "D-07")
{
    public override string Summary => "A registration's epoch is cut to 16 bits instead of being rejected.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { ReadEpoch = epoch => (ushort)epoch } };
}
