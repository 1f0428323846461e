using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Checks each row's encryption against the Raft index that wrote it. Rows must be cleartext up to the storage cutover,
/// unless rewritten, and encrypted afterwards. Rows after a rotation must use the new key. The index comes from the
/// log, or is bounded by Pebble's applied indexes.
/// </summary>
internal sealed class PlacedRows(RunRecord run, DiskKeys keys, LogWrites writes, Rotations rotations, Lazy<KnownWriters> writers, bool isRewritten, RowAuditor rows)
{
    private readonly Dictionary<DiskImage, StoreOrder> _orders = new(ReferenceEqualityComparer.Instance);
    private CatchingUp? _catchingUp;

    /// <summary>
    /// Checks a row against the cutover and rotations. Returns false if its Raft index is too uncertain to decide.
    /// </summary>
    public bool TryCheck(RowSource source, StoredRow row)
    {
        if (row.Kind != RowKind.Version || row.Header.IsTombstone)
            return row.Kind == RowKind.Version;

        // Where several entries may have written it, a violation must hold for each.
        var indexes = row.IsTransactionRecord ? null : writes.IndexesOf(row);
        var index = indexes?.First == indexes?.Last ? indexes?.First : null;
        var order = row.Sequence == 0 ? null : OrderOf(source.Image);

        // An older version may have been rewritten later.
        var from = Math.Max(indexes?.First ?? 0, order?.AppliedBefore(row.Sequence) ?? 0);
        string When() => from == index ? $"at index {from}"
            : from == indexes?.First ? $"at index {from} or later"
            : $"after index {from} was applied";
        if (!row.Header.IsSealed || !Envelope.Fits(row.Body))
        {
            var isLate = keys.StorageCutover != 0 && from > keys.StorageCutover && row.Header.Flags == RowHeader.ClearLive;
            if (isLate)
                rows.Report(source, row, ExposureKinds.ClearAfterCutover,
                    $"is in cleartext, although it was written {When()}, after the storage cutover "
                        + $"({keys.StorageCutover})");
            return isLate || index is not null;
        }

        var key = keys.Ring.Find(new Envelope(row.Body).KeyId) is { Purpose: KeyPurpose.Storage } known ? known : null;
        var until = indexes?.Last ?? order?.AppliedAfter(row.Sequence) ?? source.Index ?? ulong.MaxValue;
        CheckEarlyEncryption(source, row, key, until);
        if (key is null || rotations.Retired(key, from) is not { } rotation)
            return index is not null;
        rows.ReportRetiredKey(source, row, key,
            $"although key {rotation.Key} had replaced it at index {rotation.Index} and the row was written {When()}");
        return true;
    }

    /// <summary>
    /// Reports a row encrypted before the cutover or before its key was introduced, unless a rewrite, replay or
    /// catch-up explains it.
    /// </summary>
    private void CheckEarlyEncryption(RowSource source, StoredRow row, KnownKey? key, ulong until)
    {
        if (isRewritten || until == ulong.MaxValue)
            return;
        var brought = key is null ? null : rotations.Of(key);
        var isBeforeCutover = until <= keys.StorageCutover && !(source.Index < keys.StorageCutover);
        if ((!isBeforeCutover && !(until <= brought?.Index)) || MayBeReplayed(row))
            return;
        _catchingUp ??= CatchingUp.Of(run, writes, Since, MayBeReplayed);
        if (_catchingUp.Explains(source, row, until, Since(row)))
            return;
        if (isBeforeCutover)
            rows.Report(source, row, EnvelopeKinds.SealedTooEarly,
                $"is encrypted, although it was written by index {until}, before the storage cutover "
                    + $"({keys.StorageCutover})");
        else
            rows.Report(source, row, EnvelopeKinds.KeyTooEarly,
                $"is encrypted with key {key!.Id}, which was introduced at index {brought!.Value.Index}, although the "
                    + $"row was written by index {until}");
    }

    /// <summary>Returns the Raft index from which a row's key is expected to be in use, or 0 for cleartext.</summary>
    private ulong Since(StoredRow row)
    {
        if (!row.Header.IsSealed || !Envelope.Fits(row.Body))
            return 0;
        return Math.Max(keys.StorageCutover, keys.Ring.Find(new Envelope(row.Body).KeyId) is { Purpose: KeyPurpose.Storage } key ? rotations.Of(key)?.Index ?? 0 : 0);
    }

    private StoreOrder OrderOf(DiskImage image)
    {
        if (!_orders.TryGetValue(image, out var order))
            _orders[image] = order = StoreOrder.Of(image);
        return order;
    }

    /// <summary>
    /// Checks whether a row may have been encrypted during log replay after a restart. Such a row's nonce epoch is
    /// later than the epoch in which its node received the key.
    /// </summary>
    private bool MayBeReplayed(StoredRow row)
    {
        var envelope = new Envelope(row.Body);
        var nonce = Nonce.Parse(envelope.NonceBytes);
        return writers.Value.FirstSeen(envelope.KeyId, nonce.Node) is not { } first || nonce.Epoch > first
            || (nonce.Epoch > 0 && keys.Ring.Find(envelope.KeyId) is { } key && rotations.Of(key) is not null && !writers.Value.WasRegisteredAtIntroduction(envelope.KeyId, nonce));
    }
}
