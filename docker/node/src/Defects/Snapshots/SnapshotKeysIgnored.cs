using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Snapshots;

internal sealed class SnapshotKeysIgnored() : Defect("snapshot-keys-ignored", "H-03")
{
    public override string Summary =>
        "A follower installs a snapshot without checking that it has the keys and cutovers that the snapshot covers.";

    public override Detector FoundBy => new("follower-misses-cutover", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Snapshots = seams.Snapshots with { Judge = (_, _) => null } };
}
