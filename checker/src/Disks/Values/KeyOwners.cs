using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Finds the Raft group of each client key from the rows on all disks. Routing can be ignored, because even a range
/// split leaves a key in its group. Only a log entry that the suite cannot decode could move a key.
/// </summary>
internal sealed class KeyOwners(RaftGroups groups, KeyRing ring, WrittenValues written)
{
    private Dictionary<string, HashSet<ulong?>>? _owners;

    /// <summary>
    /// Maps each client key to the Raft groups that store it in the last disk capture, with its newest timestamp there.
    /// </summary>
    private ILookup<string, (ulong? Group, ulong Newest)> AtEnd => field ??= FindAtEnd();

    public KeyLocation Locate(string key, RaftGroup group)
    {
        if (groups.All.Length == 1)
            return KeyLocation.ThisGroup;
        _owners ??= FindOwners();
        if (!_owners.TryGetValue(key, out var owners))
            return KeyLocation.Unknown;

        // A key that was in several groups and ends in none is missing from each.
        return owners.Contains(group.Id) && (owners.Count == 1 || !AtEnd.Contains(key))
            ? KeyLocation.ThisGroup
            : KeyLocation.OtherGroup;
    }

    public bool IsNewerElsewhere(string key, RaftGroup group) => Locate(key, group) == KeyLocation.OtherGroup
        && AtEnd[key].Any(other => other.Newest > AtEnd[key].FirstOrDefault(own => own.Group == group.Id).Newest);

    private ILookup<string, (ulong? Group, ulong Newest)> FindAtEnd()
    {
        var parts = new PartFinder(ring, written);
        var versions =
            from one in groups.All
            from image in one.Run.Disks.Where(image => image.Label == one.Run.Disks[^1].Label)
            from state in ReplicaStates.Of(image, new AuditNotes()).OrderBy(state => (!state.IsSnapshot, state.Index))
                .TakeLast(1)
            from row in state.Read()
            from key in KeysIn(row, parts)
            group row.CommitTimestamp by (Name: key, one.Id);
        return versions.ToLookup(same => same.Key.Name, same => (same.Key.Id, same.Max()), StringComparer.Ordinal);
    }

    private Dictionary<string, HashSet<ulong?>> FindOwners()
    {
        // What cannot be read here is reported when the rows are checked.
        var ignored = new AuditNotes();
        var parts = new PartFinder(ring, written);
        var owners = new Dictionary<string, HashSet<ulong?>>(StringComparer.Ordinal);
        foreach (var (id, image) in groups.All.SelectMany(group => group.Run.Disks, (group, image) => (group.Id, image)))
        {
            DiskWalk.Rows(image, ignored, source =>
            {
                foreach (var key in source.Read().SelectMany(row => KeysIn(row, parts)))
                {
                    if (!owners.TryGetValue(key, out var ids))
                        owners[key] = ids = [];
                    ids.Add(id);
                }
            });
        }

        return owners;
    }

    private IEnumerable<string> KeysIn(StoredRow row, PartFinder parts)
    {
        if (row.Kind != RowKind.Version || row.Header.IsTombstone)
            return [];
        if (OpenedRow.Of(row, ring, written) is { } opened)
            return [opened.Key];
        var kind = PartFinder.KindOf(row.Key.Span);
        return kind == PartRows.None ? [] : (parts.In(row, kind) ?? []).Select(value => value.Key);
    }
}
