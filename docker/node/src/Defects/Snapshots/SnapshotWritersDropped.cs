using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Snapshots;

internal sealed class SnapshotWritersDropped() : Defect("snapshot-writers-dropped", "D-130")
{
    public override string Summary => "A follower that installs a snapshot drops the writer registry.";

    public override Detector FoundBy => new("follower-misses-rotation", "writer-registry");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Snapshots = seams.Snapshots with { Restore = RestoreValues } };

    private static void RestoreValues(FsmSnapshot file, RowStore rows)
    {
        FsmSnapshotReader.Restore(file, rows);
        using var batch = rows.BeginBatch();
        foreach (var row in WriterRegistry.All(batch))
            batch.Delete(WriterRow.Key(row.DekId, (ushort)row.FullNodeId));
        batch.Commit();
    }
}
