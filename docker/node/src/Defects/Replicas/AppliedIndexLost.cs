using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Replicas;

internal sealed class AppliedIndexLost() : Defect("applied-index-lost", "D-181")
{
    private const ulong Lost = 20;

    public override string Summary =>
        "The store persists the writes of its last entries but not the applied index, so a restart applies them again.";

    public override Detector FoundBy => new("leader-left-alone", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with { OpenRows = Open };

    private static RowStore Open(string directory)
    {
        var rows = RowStore.Open(directory);
        if (rows.AppliedIndex is not (> Lost and var applied))
            return rows;
        using var batch = rows.BeginBatch();
        batch.SetAppliedIndex(applied - Lost);
        batch.Commit();
        return rows;
    }
}
