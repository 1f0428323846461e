using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Detects stale and lost values by comparing a store state with the client history. A state is a prefix of the write
/// order, so if it holds a write, it must reflect every write acknowledged before that one was invoked.
/// </summary>
internal sealed class NewestValues(KeyRing ring, WrittenValues written, AuditNotes notes)
{
    private readonly PartFinder _parts = new(ring, written);
    private readonly HashSet<string> _nowhere = new(StringComparer.Ordinal);

    /// <summary>Whether a key may have moved to another group, so that this one's copy need not be current.</summary>
    public Func<string, bool> HasMoved { get; set; } = _ => false;

    /// <param name="answeredBefore">
    /// The history index before which all acknowledged writes must be present, or null to infer it from the state.
    /// </param>
    /// <param name="locate">Finds the Raft group of a key; null if the state's group has all keys.</param>
    public void Check(ReplicaState state, long? answeredBefore, Func<string, KeyLocation>? locate = null)
    {
        var locks = new PendingLocks();
        var newest = new Dictionary<string, (StoredRow Row, WrittenValue? Value)>(StringComparer.Ordinal);
        var ledger = new VersionLedger(state, written, notes);
        var parts = new PartLedger(_parts, ledger, notes);
        var retained = new RetainedWrites(state);
        var horizon = answeredBefore ?? -1;
        var unread = new HashSet<string>(StringComparer.Ordinal);
        foreach (var row in state.Read().Where(row => row.Kind == RowKind.Version))
        {
            locks.Take(row);
            if (OpenedRow.Of(row, ring, written) is not { } opened)
            {
                retained.Take(row, value: null);
                if (row.IsUnlisted)
                    unread.Add(RowKey.Parse(row.UserKey.Span).Owner);
                foreach (var part in parts.Add(row))
                {
                    horizon = Math.Max(horizon, part.Invoked ?? -1);
                    retained.Take(row, part);
                }

                continue;
            }

            horizon = Math.Max(horizon, opened.Value?.Invoked ?? -1);
            retained.Take(row, opened.Value);
            if (opened.Value is { } booked)
                ledger.Add(row, booked, opened.Length);
            else if (!row.Header.IsTombstone)
                ledger.AddUnclear(opened.Key);
            if (!newest.TryGetValue(opened.Key, out var known) || known.Row.CommitTimestamp < row.CommitTimestamp)
                newest[opened.Key] = (row, opened.Value);
        }

        unread.UnionWith(locks.Strings.Concat(newest.Keys.Where(HasMoved)));
        ledger.Close(newest.Keys.Where(key => !unread.Contains(key)), horizon, retained);
        if (locks.HasParts)
            notes.NotApplicable(
                "part-versions",
                $"a transaction has locked a collection on {state.Node}, so that state was not checked for lost elements");
        else
            parts.Close(horizon, retained, IsOwn);
        if (retained.MayHaveDropped && horizon >= 0)
            notes.NotApplicable(
                "old-versions",
                $"{state.Node} may have dropped versions below its retention mark, so only newer ones were required");
        foreach (var (key, (row, value)) in newest)
        {
            if (value is not null && row.Header.ExpireAt == 0 && !unread.Contains(key))
                Compare(state, key, row, value, horizon);
        }

        foreach (var key in written.ObservedKeys.Where(key => !newest.ContainsKey(key) && !unread.Contains(key)))
            CheckMissing(state, key, horizon, retained, IsOwn);

        bool IsOwn(string key) => MustHold(key, locate?.Invoke(key) ?? KeyLocation.ThisGroup);
    }

    /// <summary>Records which kinds of values could not be checked. Call after the last state.</summary>
    public void Close() => _parts.Report(notes);

    /// <summary>
    /// Checks whether a missing key belongs to this Raft group and so must be present. Reports an inconclusive finding
    /// if no group holds the key.
    /// </summary>
    private bool MustHold(string key, KeyLocation location)
    {
        if (location == KeyLocation.Unknown && _nowhere.Add(key))
        {
            var message =
                $"key {key} may be lost: a client wrote or read it, and no store of any Raft group holds it, although "
                    + "this group has applied later writes";
            notes.Doubt(new Finding(EvidenceKinds.PartMissing, message) { Key = key });
        }

        return location == KeyLocation.ThisGroup;
    }

    private void Compare(ReplicaState state, string key, StoredRow row, WrittenValue value, long horizon)
    {
        notes.Count("newest-values-compared");
        if (Last(key, horizon) is not { } last || last.Value == value || !(value.Settled < last.Begin))
            return;
        var seen = last.IsRead ? "read" : "wrote";
        notes.Violation(new Finding(ReplicaKinds.StaleValue,
            $"stale value: the newest version of {key} on {state.Node} is from operation {value.Invoked}, although the "
                + $"later operation {last.Begin} {seen} a different value and the node has applied writes after that")
        {
            Node = state.Node,
            Capture = state.Label,
            File = state.File,
            Offset = row.Offset,
            Key = key,
            Operations = [.. new[] { value.Invoked, last.Begin, last.Value.Invoked }.OfType<long>().Distinct()],
        });
    }

    /// <summary>
    /// Reports a key that clients wrote or read but the state lacks, unless it may have been garbage-collected.
    /// </summary>
    private void CheckMissing(
        ReplicaState state, string key, long horizon, RetainedWrites retained, Func<string, bool> isOwn)
    {
        if (Last(key, horizon) is not { } last || !retained.Includes(last.Value) || !isOwn(key))
            return;
        notes.Violation(new Finding(ReplicaKinds.LostValue,
            $"lost key: {state.Node} holds no version of {key}, although operation {last.Begin} "
                + $"{(last.IsRead ? "read" : "wrote")} a value and the node has applied later writes")
        {
            Node = state.Node,
            Capture = state.Label,
            File = state.File,
            Key = key,
            Operations = [.. new[] { last.Begin, last.Value.Invoked }.OfType<long>().Distinct()],
        });
    }

    /// <summary>
    /// Returns the last-invoked read or write of a key among those that completed before history index <c>horizon</c>.
    /// </summary>
    private Observation? Last(string key, long horizon)
    {
        Observation? last = null;
        foreach (var observation in written.Of(key))
        {
            if (observation.End < horizon && !(last?.Begin >= observation.Begin))
                last = observation;
        }

        return last;
    }
}
