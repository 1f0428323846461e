using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;

namespace Elastickv.Node.Defects.Snapshots;

internal sealed class SnapshotCutoverMissing() : Defect("snapshot-cutover-missing", "D-61")
{
    public override string Summary =>
        "Snapshots are written with the version 1 header, which omits the Raft cutover index.";

    public override Detector FoundBy => new("compaction-then-restart", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Snapshots = seams.Snapshots with
        {
            Write =
                (path, header, rows) => FsmSnapshotWriter.Write(path, header with { RaftEnvelopeCutover = 0 }, rows),
        },
    };
}
