using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Snapshots;

/// <summary>
/// Defect: successful snapshot transfers are not reported to Raft. The follower stalls if its response is lost or the
/// log is compacted again meanwhile.
/// </summary>
internal sealed class SnapshotSuccessUnreported() : Defect("snapshot-success-unreported", "D-67")
{
    public override string Summary =>
        "If the leader takes another snapshot while one is on its way, the follower stays behind until the leader "
        + "changes.";

    public override Detector FoundBy => new("snapshot-overtaken", "progress");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Loop)];

    public override NodeSeams Plant(NodeSeams seams) => AddFilters(
        seams,
        _ => new LoopFilters { Input = input => input is LoopInput.SnapshotSent { Arrived: true } ? null : input });
}
