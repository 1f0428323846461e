using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class SnapshotCutoverUnchecked() : Defect("snapshot-cutover-unchecked", "D-113")
{
    public override string Summary => "A start does not compare the snapshot's raft cutover with the sidecar's.";

    public override Detector FoundBy => new("start-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksSnapshotCutover = false } };
}
