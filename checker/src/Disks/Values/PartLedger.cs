using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Checks stored collection elements against client writes. An acknowledged element must appear in some version, and a
/// failed one must not. No element may be in two rows at once.
/// </summary>
internal sealed class PartLedger(PartFinder finder, VersionLedger ledger, AuditNotes notes)
{
    private readonly Dictionary<WrittenValue, List<(StoredRow Row, ulong Until)>> _held = new(ReferenceEqualityComparer.Instance);
    private StoredRow? _before;
    private bool _isUnclear;

    /// <summary>Checks the next row in key order and returns the client values in it.</summary>
    public IReadOnlyList<WrittenValue> Add(StoredRow row)
    {
        // The newer versions of a key come first, so the row before says until when this one was current.
        var until = _before is { } before && before.UserKey.Span.SequenceEqual(row.UserKey.Span) ? before.CommitTimestamp : ulong.MaxValue;
        _before = row;

        // Of an unlisted row it is only known that a value in it is not lost.
        var kind = row.IsUnlisted ? PartRows.Blob : PartFinder.KindOf(row.Key.Span);
        if (kind == PartRows.None || row.Header.IsTombstone)
            return [];
        var found = finder.In(row, kind);
        _isUnclear |= found is null;
        foreach (var same in (found ?? []).GroupBy(value => value, (IEqualityComparer<WrittenValue>)ReferenceEqualityComparer.Instance))
            CheckElement(row, until, kind, same.Key, same.Count());
        return found ?? [];
    }

    /// <summary>
    /// Reports collection elements that were acknowledged before history index <c>horizon</c> but are missing. Skips
    /// workloads that have no value in this store.
    /// </summary>
    public void Close(long horizon, RetainedWrites retained, Func<string, bool> isOwn)
    {
        // The envelope check reports a row that does not open. It may hold any value.
        if (_isUnclear)
        {
            notes.NotApplicable("part-versions",
                "a row of a collection cannot be decrypted, so its store was not checked for lost elements");
            return;
        }

        var shown = _held.Keys.Select(PartFinder.FamilyOf).ToHashSet(StringComparer.Ordinal);
        foreach (var value in finder.Values.Where(value => value.Acknowledged < horizon && !_held.ContainsKey(value)))
        {
            if (retained.Includes(value) && shown.Contains(PartFinder.FamilyOf(value)) && isOwn(value.Key))
                ledger.Report(ReplicaKinds.LostVersion, value, row: null,
                    "although the write was acknowledged and the node has applied later writes");
        }
    }

    private void CheckElement(StoredRow row, ulong until, PartRows kind, WrittenValue value, int times)
    {
        notes.Count("parts-booked");
        if (!_held.TryGetValue(value, out var places))
            _held[value] = places = [];
        if (value.Failed && kind != PartRows.Blob)
            ledger.Report(
                ReplicaKinds.FailedValue, value, row, "although the client was told that the write had failed");
        if (value.Writes > 1)
            return;
        if (kind == PartRows.Document && times > 1)
            ledger.Report(ReplicaKinds.ValueTwice, value, row, $"{times} times, although it was written once");
        if (kind is not (PartRows.Item or PartRows.Field))
            return;
        var other = places.Find(place =>
            kind == PartRows.Field || (place.Row.CommitTimestamp < until && row.CommitTimestamp < place.Until)).Row;
        if (other is not null)
            ledger.Report(ReplicaKinds.ValueTwice, value, row,
                $"and also as version {other.CommitTimestamp}, although it was written once");
        places.Add((row, until));
    }
}
