using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Sidecars;

/// <summary>
/// The sidecar state derived by replaying committed encryption entries (spec §4.5). Fields that no entry sets, or that
/// a compacted entry may have changed, are not checked.
/// </summary>
internal sealed class ExpectedSidecar
{
    private readonly RetainedLogRanges _held = new();
    private readonly List<ulong> _storageCutovers = [];
    private readonly List<ulong> _raftCutovers = [];

    /// <summary>The index and purpose with which each key was first introduced.</summary>
    private readonly Dictionary<uint, (ulong Index, KeyPurpose Purpose)> _keys = [];

    private readonly HashSet<(EncryptionEntryKind, uint)> _seen = [];
    private (ulong Index, uint Key)? _storage;
    private (ulong Index, uint Key)? _raft;
    private ulong _applied;

    public static ExpectedSidecar Of(RunRecord run, DiskKeys keys)
    {
        // Other checkers report unreadable data.
        var ignored = new AuditNotes();
        var committed = CommittedLog.Of(run);
        var lastCommitted = committed.Last;
        var entries = new SortedDictionary<ulong, EncryptionEntry>();
        var expected = new ExpectedSidecar();
        foreach (var image in run.Disks)
        {
            var known = KeyEntries.Of(image, keys);
            foreach (var entry in known.All.Where(committed.IsCommitted))
            {
                if (OpenedEntries.EncryptionOf(entry, keys) is { Kind: not EncryptionEntryKind.Registration } found)
                    entries.TryAdd(entry.Index, found);
            }

            expected._held.BeginLog();
            DiskWalk.Entries(image, ignored, (log, entry) =>
            {
                // The keys may have changed at an entry that cannot be read, or may not be what was committed there.
                var isCommitted = committed.IsCommitted(entry);
                if ((entry.Index >= known.FirstUnknown && OpenedEntries.IsOfUnknownFormat(entry, keys))
                    || OpenedEntries.HasLostItsKey(entry, keys)
                    || (!isCommitted && (entry.Index <= lastCommitted || MayBeApplied(entry))))
                    expected._held.BeginLog();
                else
                    expected._held.Take(log, entry);
            });
        }

        var refused = new RefusedKeyChanges(run, keys);
        foreach (var (index, entry) in entries.Where(one => !refused.Contains(one.Value)))
            expected.Apply(index, entry);
        return expected;

        // A change of keys writes no row, so after a kill neither the log nor the store need show that it was applied.
        bool MayBeApplied(WalEntry entry) => !committed.IsLost(entry)
            && OpenedEntries.EncryptionOf(entry, keys) is { Kind: not EncryptionEntryKind.Registration }
            && run.Disks.Any(image => keys.SidecarOf(image)?.RaftAppliedIndex >= entry.Index);
    }

    /// <summary>Lists the differences between a final sidecar and the log, each with the field's JSON path.</summary>
    public IEnumerable<(string What, string[] Path)> Differences(Sidecar sidecar)
    {
        var last = Math.Max(_held.Last, sidecar.RaftAppliedIndex);
        if (_storage is { } storage && sidecar.ActiveStorage != storage.Key && _held.Hold(storage.Index, last))
            yield return ($"has storage key {sidecar.ActiveStorage} active, but the log makes key {storage.Key} the active one", ["active"]);
        if (_raft is { } raft && sidecar.ActiveRaft != raft.Key && _held.Hold(raft.Index, last))
            yield return ($"has raft key {sidecar.ActiveRaft} active, but the log makes key {raft.Key} the active one", ["active"]);
        if (sidecar.Version > 1 && IsWrong(_storageCutovers, sidecar.StorageCutover))
            yield return ($"has storage cutover {sidecar.StorageCutover}, but the log puts it at {_storageCutovers[0]}", ["storage_envelope_cutover_index"]);
        if (IsWrong(_raftCutovers, sidecar.RaftCutover))
            yield return ($"has raft cutover {sidecar.RaftCutover}, but the log puts it at {_raftCutovers[0]}", ["raft_envelope_cutover_index"]);
        if (sidecar.RaftAppliedIndex < _applied)
            yield return ($"has applied index {sidecar.RaftAppliedIndex}, but the log has a later key change at index {_applied}", ["raft_applied_index"]);
    }

    /// <summary>
    /// Lists the differences between the log and the sidecar of a node that applied at least up to <c>applied</c>.
    /// </summary>
    public IEnumerable<(string What, string Field)> DifferencesAt(ulong applied, Sidecar sidecar, bool mayRetire)
    {
        var due = _keys.Where(key => key.Value.Index <= applied).OrderBy(key => key.Value.Index).ToList();
        foreach (var (id, (index, _)) in due.Where(key => !mayRetire && !sidecar.Keys.ContainsKey(key.Key)))
            yield return ($"lacked key {id} of entry {index}, although it had applied entry {applied}", $"keys.{id}");
        foreach (var (id, (index, purpose)) in due.GroupBy(key => key.Value.Purpose, (_, same) => same.Last()))
        {
            var active = purpose == KeyPurpose.Raft ? sidecar.ActiveRaft : sidecar.ActiveStorage;
            if (_keys.TryGetValue(active, out var other) ? other.Index < index : _held.Hold(index, applied))
                yield return ($"had key {active} active, but entry {index} makes key {id} the active one", "active");
        }

        if (sidecar.Version > 1 && IsWrongAt(_storageCutovers, sidecar.StorageEnvelopeActive ? sidecar.StorageCutover : 0))
            yield return ($"lacked the storage cutover at entry {_storageCutovers[0]}",
                "storage_envelope_cutover_index");
        if (IsWrongAt(_raftCutovers, sidecar.RaftCutover))
            yield return ($"lacked the raft cutover at entry {_raftCutovers[0]}", "raft_envelope_cutover_index");

        var newest = sidecar.Keys.Keys.Select(id => _keys.GetValueOrDefault(id).Index)
            .Concat([sidecar.StorageCutover, sidecar.RaftCutover]).Max();
        if (sidecar.RaftAppliedIndex < newest)
        {
            var what = $"had applied index {sidecar.RaftAppliedIndex}, but held the key change at entry {newest}";
            yield return (what, "raft_applied_index");
        }

        bool IsWrongAt(List<ulong> cutovers, ulong cutover) => IsWrong(cutovers, cutover) && cutovers[0] <= applied;
    }

    /// <summary>
    /// Checks whether a Raft index is after the last encryption entry, but not beyond the captured logs.
    /// </summary>
    public bool IsAfterLastChange(ulong index) => _applied != 0 && index > _applied && index <= _held.Last;

    /// <summary>
    /// Checks whether a sidecar's cutover index contradicts the logged cutovers. An index in a compacted range is
    /// accepted.
    /// </summary>
    private bool IsWrong(List<ulong> cutovers, ulong cutover) =>
        cutovers.Count > 0 && !cutovers.Contains(cutover) && (cutover == 0 || cutover > _held.Last || _held.Hold(cutover, cutover));

    private void Apply(ulong index, EncryptionEntry entry)
    {
        // Only the first bootstrap takes effect.
        if (entry.Kind == EncryptionEntryKind.Bootstrap && _applied != 0)
            return;

        // A gap in the logs may hide a rotation.
        _storage = _storage is { } storage && _held.Hold(storage.Index, index) ? storage : null;
        _raft = _raft is { } raft && _held.Hold(raft.Index, index) ? raft : null;
        // A node may refuse an entry that repeats an earlier one, and need not note its index then.
        if (_seen.Add((entry.Kind, entry.KeyId)))
            _applied = index;
        if (entry.Kind == EncryptionEntryKind.Rotation)
            _keys.TryAdd(entry.KeyId, (index, entry.Purpose));
        foreach (var writer in entry.Kind == EncryptionEntryKind.Bootstrap ? entry.Registrations : [])
            _keys.TryAdd(writer.KeyId, (index, writer.KeyId == entry.KeyId ? KeyPurpose.Storage : KeyPurpose.Raft));
        if (entry.Kind == EncryptionEntryKind.Rotation && entry.Purpose == KeyPurpose.Raft)
            _raft = (index, entry.KeyId);
        else if (entry.Kind is EncryptionEntryKind.Rotation or EncryptionEntryKind.Bootstrap)
            _storage = (index, entry.KeyId);
        else if (entry.Kind == EncryptionEntryKind.EnableStorageEnvelope)
            Enable(_storageCutovers, index, entry.KeyId, _storage?.Key);
        else if (entry.Kind == EncryptionEntryKind.EnableRaftEnvelope)
            Enable(_raftCutovers, index, entry.KeyId, _raft?.Key);
    }

    /// <summary>Records a cutover, unless its entry names a key that is no longer active.</summary>
    private static void Enable(List<ulong> cutovers, ulong index, uint key, uint? active)
    {
        if (active is null || active == key)
            cutovers.Add(index);
    }
}
