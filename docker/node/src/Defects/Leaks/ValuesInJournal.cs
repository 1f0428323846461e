using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Leaks;

internal sealed class ValuesInJournal() : Defect("values-in-journal", "D-104")
{
    private static readonly byte[] Parked = "_meta_proposal"u8.ToArray();

    private RowStore? _rows;

    public override string Summary =>
        "The leader briefly stores each proposal as cleartext; the row is deleted at once but remains in the store's "
        + "journal.";

    public override Detector FoundBy => new("rollout-quiet", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        OpenRows = directory => _rows = RowStore.Open(directory),
        Append = (append, cipher) => cipher is null ? append : data =>
        {
            Commit(batch => batch.Put(Parked, ProposedData.Payload(data, cipher).Span));
            Commit(batch => batch.Delete(Parked));
            return append(data);
        },
    };

    private void Commit(Action<RowBatch> change)
    {
        using var batch = _rows!.BeginBatch();
        change(batch);
        batch.Commit();
    }
}
