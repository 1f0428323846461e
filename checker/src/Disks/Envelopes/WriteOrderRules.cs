using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Checks the order of writes in a Pebble store whose Raft log records no cutover or rotation. No cleartext row may
/// follow an encrypted one. No row may use an old key after a newer one.
/// </summary>
internal sealed class WriteOrderRules(DiskKeys keys, RowAuditor rows)
{
    public void Check(DiskImage image)
    {
        var order = StoreOrder.Of(image);
        var firstUses = new Dictionary<uint, ulong>();
        Visit(image, order, (_, row) =>
        {
            if (KeyOf(row) is { } key)
                firstUses[key.Id] = Math.Min(row.Sequence, firstUses.GetValueOrDefault(key.Id, ulong.MaxValue));
        });
        Visit(image, order, (source, row) => Check(source, row, firstUses));
    }

    /// <summary>
    /// Visits the live rows that the node wrote itself. Skips rows restored from a snapshot, whose write order is
    /// unknown.
    /// </summary>
    private static void Visit(DiskImage image, StoreOrder order, Action<RowSource, StoredRow> visit) =>
        DiskWalk.Rows(image, new AuditNotes(), source =>
        {
            foreach (var row in source.Read().Where(row => row is { Kind: RowKind.Version, Sequence: > 0 }))
            {
                if (!row.Header.IsTombstone && order.AppliedBefore(row.Sequence) > 0)
                    visit(source, row);
            }
        });

    private void Check(RowSource source, StoredRow row, Dictionary<uint, ulong> firstUses)
    {
        var earlier = firstUses.Where(use => use.Value < row.Sequence);
        if (row.Header.Flags == RowHeader.ClearLive && earlier.Any())
        {
            rows.Report(
                source, row, ExposureKinds.ClearAfterCutover,
                    "is in cleartext, although this store had already encrypted rows");
        }
        else if (KeyOf(row) is { } key && !keys.IsActive(key.Id)
            && earlier.FirstOrDefault(use => use.Value > firstUses.GetValueOrDefault(key.Id)) is { Key: not 0 } newer)
        {
            rows.ReportRetiredKey(source, row, key, $"although this store had already moved on to key {newer.Key}");
        }
    }

    private KnownKey? KeyOf(StoredRow row) =>
        row.Header.IsSealed && Envelope.Fits(row.Body) ? keys.Ring.Find(new Envelope(row.Body).KeyId) : null;
}
