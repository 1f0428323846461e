using Elastickv.Node.Defects.Snapshots;
using Elastickv.Node.Defects.Start;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>Defect: installing a snapshot does not update the sidecar for the key changes that it covers.</summary>
internal sealed class SnapshotSkipsKeys() : Defect("snapshot-skips-keys", "U-11")
{
    public override string Summary =>
        "A follower that skips a bootstrap, rotation or cutover by installing a snapshot never applies it, and later "
        + "halts or silently diverges.";

    public override Detector FoundBy => new("follower-misses-rotation", "refusals");

    public override IEnumerable<Defect> Includes => [new SnapshotKeysIgnored(), new KeylessApply()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
