using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Reconciles a store's MVCC versions with the unique values that clients wrote: exactly one version per acknowledged
/// write, none per failed write, and at most one per indeterminate write. This catches anomalies that the history alone
/// can hide.
/// </summary>
internal sealed class VersionLedger(ReplicaState state, WrittenValues written, AuditNotes notes)
{
    private readonly Dictionary<WrittenValue, (StoredRow Row, int Length)> _first = new(ReferenceEqualityComparer.Instance);

    private readonly HashSet<string> _unclear = new(StringComparer.Ordinal);

    /// <summary>
    /// Exempts a key from the lost-version check, because one of its versions has an unrecognized value.
    /// </summary>
    public void AddUnclear(string key) => _unclear.Add(key);

    /// <summary>Records a version, and reports it if its write failed or was applied twice.</summary>
    /// <param name="length">The string's full length, which distinguishes an append from a duplicate.</param>
    public void Add(StoredRow row, WrittenValue value, int length)
    {
        notes.Count("versions-booked");
        if (value.Failed)
            Report(ReplicaKinds.FailedValue, value, row, "although the client was told that the write had failed");
        if (_first.TryAdd(value, (row, length)) || value.Writes > 1)
            return;
        var (first, firstLength) = _first[value];
        if (first.CommitTimestamp != row.CommitTimestamp && firstLength == length)
            Report(ReplicaKinds.ValueTwice, value, row,
                $"and also as version {first.CommitTimestamp}, although it was written once");
    }

    /// <summary>
    /// Reports missing values of the given keys that were acknowledged before history index <c>horizon</c>.
    /// </summary>
    public void Close(IEnumerable<string> keys, long horizon, RetainedWrites retained)
    {
        // Deleting a key of any type may leave a tombstone where its string would be.
        var values = keys.Where(key => !_unclear.Contains(key)).SelectMany(written.ValuesOf).Where(value => value.IsWhole);
        foreach (var value in values.Where(value => value.Acknowledged < horizon && !_first.ContainsKey(value) && retained.Includes(value)))
            Report(ReplicaKinds.LostVersion, value, row: null,
                "although the write was acknowledged and the node has applied later writes");
    }

    /// <summary>Reports a violation for a written value. A null <c>row</c> means that the value is missing.</summary>
    public void Report(
        string kind,
        WrittenValue value,
        StoredRow? row,
        string why) => notes.ViolationOfKey(kind, state.Node, value.Key, () => new Finding(
        kind, row is null ? $"{state.Node} holds no version of {value.Key} with {Describe(value)}, {why}"
            : $"{state.Node} holds {Describe(value)} as version {row.CommitTimestamp} of {value.Key}, {why}")
        {
            Node = state.Node,
            Capture = state.Label,
            File = state.File,
            Offset = row?.Offset,
            Key = value.Key,
            Operations = WrittenValues.OperationsOf(value),
        });

    private static string Describe(WrittenValue value) =>
        value.Invoked is { } operation ? $"the value of operation {operation}" : "a client's value";
}
