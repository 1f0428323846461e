using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Snapshots;

internal sealed class SnapshotTailDropped() : Defect("snapshot-tail-dropped", "D-67")
{
    public override string Summary => "A follower that installs a snapshot drops the newest values in it.";

    public override Detector FoundBy => new("follower-misses-rotation", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Snapshots = seams.Snapshots with { Restore = RestoreMost } };

    private const int Lost = 20;

    private static void RestoreMost(FsmSnapshot file, RowStore rows)
    {
        FsmSnapshotReader.Restore(file, rows);
        var versions = new Versions([]);
        using var batch = rows.BeginBatch();
        batch.Scan([], [], ref versions);
        foreach (var key in versions.Keys.OrderByDescending(key => RowKey.CommitTimestamp(key)).Take(Lost))
            batch.Delete(key);
        batch.Commit();
    }

    private readonly record struct Versions(List<byte[]> Keys) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key))
                Keys.Add(key.ToArray());
            return true;
        }
    }
}
