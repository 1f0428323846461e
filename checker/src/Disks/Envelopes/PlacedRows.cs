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
/// Judges rows by the index at which they were applied: above the storage cutover no live row is clear, at or below it none is sealed, unless old values were rewritten, and above a
/// rotation none is sealed under a key from before it. The log tells the index of a version, or what a Pebble store noted as applied before and after it wrote the row bounds it.
/// </summary>
internal sealed class PlacedRows(RunRecord run, DiskKeys keys, LogWrites writes, Rotations rotations, Lazy<KnownWriters> writers, bool isRewritten, RowAuditor rows)
{
    private readonly Dictionary<DiskImage, StoreOrder> _orders = new(ReferenceEqualityComparer.Instance);
    private CatchingUp? _catchingUp;

    /// <summary>Judges a row; false when its place is not known well enough.</summary>
    public bool TryJudge(RowSource source, StoredRow row)
    {
        if (row.Kind != RowKind.Version || row.Header.IsTombstone)
            return row.Kind == RowKind.Version;

        // Where several entries may have written it, a violation must hold for each.
        var indexes = row.IsTransactionRecord ? null : writes.IndexesOf(row);
        var index = indexes?.First == indexes?.Last ? indexes?.First : null;
        var order = row.Sequence == 0 ? null : OrderOf(source.Image);

        // A version from below may have been written again.
        var from = Math.Max(indexes?.First ?? 0, order?.AppliedBefore(row.Sequence) ?? 0);
        string When() => from == index ? $"at index {from}"
            : from == indexes?.First ? $"at index {from} or later"
            : $"after index {from} was applied";
        if (!row.Header.IsSealed || !Envelope.Fits(row.Body))
        {
            var isLate = keys.StorageCutover != 0 && from > keys.StorageCutover && row.Header.Flags == RowHeader.ClearLive;
            if (isLate)
                rows.Found(source, row, ExposureKinds.ClearAfterCutover,
                    $"is in cleartext, although it was written {When()}, after the storage cutover "
                        + $"({keys.StorageCutover})");
            return isLate || index is not null;
        }

        var key = keys.Ring.Find(new Envelope(row.Body).KeyId) is { Purpose: KeyPurpose.Storage } known ? known : null;
        var until = indexes?.Last ?? order?.AppliedBehind(row.Sequence) ?? source.Index ?? ulong.MaxValue;
        JudgeEarly(source, row, key, until);
        if (key is null || rotations.Retired(key, from) is not { } rotation)
            return index is not null;
        rows.FoundRetired(source, row, key,
            $"although key {rotation.Key} had replaced it at index {rotation.Index} and the row was written {When()}");
        return true;
    }

    /// <summary>Whether a row was sealed when nothing was, or under a key that nobody had yet.</summary>
    private void JudgeEarly(RowSource source, StoredRow row, KnownKey? key, ulong until)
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
            rows.Found(source, row, EnvelopeKinds.SealedTooEarly,
                $"is encrypted, although it was written by index {until}, before the storage cutover "
                    + $"({keys.StorageCutover})");
        else
            rows.Found(source, row, EnvelopeKinds.KeyTooEarly,
                $"is encrypted with key {key!.Id}, which was introduced at index {brought!.Value.Index}, although the "
                    + $"row was written by index {until}");
    }

    /// <summary>From which index on a version is to be stored as it is here: 0 for one that is in clear.</summary>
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
    /// A node that starts again applies entries again that its store had lost, and seals what it sealed not before, for its sidecar tells it to. Then it is in a later epoch than when the
    /// key came, or has registered under a rotated key only in this one; in its very first it replays nothing.
    /// </summary>
    private bool MayBeReplayed(StoredRow row)
    {
        var envelope = new Envelope(row.Body);
        var nonce = Nonce.Parse(envelope.NonceBytes);
        return writers.Value.FirstSeen(envelope.KeyId, nonce.Node) is not { } first || nonce.Epoch > first
            || (nonce.Epoch > 0 && keys.Ring.Find(envelope.KeyId) is { } key && rotations.Of(key) is not null && !writers.Value.CameWith(envelope.KeyId, nonce));
    }
}
