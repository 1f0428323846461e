using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Books every version that one state of a store holds against the writes of clients: values are unique and versions are kept, so an acknowledged write has left exactly
/// one, one that certainly failed none, and one without an answer at most one. It sees what an order of operations may explain away: a write that took effect twice,
/// or one that did though its client was told otherwise.
/// </summary>
internal sealed class VersionLedger(ReplicaState state, WrittenValues written, AuditNotes notes)
{
    private readonly Dictionary<WrittenValue, (StoredRow Row, int Length)> _first = new(ReferenceEqualityComparer.Instance);

    private readonly HashSet<string> _unclear = new(StringComparer.Ordinal);

    /// <summary>Enters a version that holds no value that is known: it may have been any of its key, so none is demanded.</summary>
    public void AddUnclear(string key) => _unclear.Add(key);

    /// <summary>Enters a version that holds a value.</summary>
    /// <param name="row">The version.</param>
    /// <param name="value">The value.</param>
    /// <param name="length">How long the string is that holds it. One that was appended to holds the value again, but is longer.</param>
    public void Add(StoredRow row, WrittenValue value, int length)
    {
        notes.Count("versions-booked");
        if (value.Failed)
            Found(ReplicaKinds.FailedValue, value, row, "although the client was told that the write had failed");
        if (_first.TryAdd(value, (row, length)) || value.Writes > 1)
            return;
        var (first, firstLength) = _first[value];
        if (first.CommitTimestamp != row.CommitTimestamp && firstLength == length)
            Found(ReplicaKinds.ValueTwice, value, row,
                $"and also as version {first.CommitTimestamp}, although it was written once");
    }

    /// <summary>Demands every value that was acknowledged before a place in the history, of keys that the store has.</summary>
    public void Close(IEnumerable<string> keys, long horizon, RetainedWrites retained)
    {
        // Deleting a key of any type may leave a tombstone where its string would be.
        var values = keys.Where(key => !_unclear.Contains(key)).SelectMany(written.ValuesOf).Where(value => value.IsWhole);
        foreach (var value in values.Where(value => value.Acknowledged < horizon && !_first.ContainsKey(value) && retained.Includes(value)))
            Found(ReplicaKinds.LostVersion, value, row: null,
                "although the write was acknowledged and the node has applied later writes");
    }

    /// <summary>Reports a value, with the version that holds it or as one that no version holds.</summary>
    public void Found(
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
