using Elastickv.Node.Configuration;
using Elastickv.Node.Seams;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Defects.Snapshots;

/// <summary>
/// Defect: a new member forgets its first snapshot on restart unless an entry follows it. The next heartbeat's commit
/// index is then beyond its empty log.
/// </summary>
internal sealed class FirstSnapshotForgotten() : Defect("first-snapshot-forgotten", "D-81")
{
    public override string Summary =>
        "A learner killed after its first snapshot and before its first entry halts at every later start.";

    public override Detector FoundBy => new("learner-crashes", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Start = seams.Start with { Log = Forget } };

    private static WalReplay Forget(WalReplay replay, NodeOptions options) =>
        options.JoinMembers.IsEmpty || replay.Entries.Count > 0
            ? replay
            : replay with { HardState = default, Snapshots = [.. replay.Snapshots.Where(marker => marker.Index == 0)] };
}
