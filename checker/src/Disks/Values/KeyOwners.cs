using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Finds the Raft group of each client key from the rows on all disks. A key stays in its group, also when its range is
/// split, so no knowledge of the routing is needed.
/// </summary>
internal sealed class KeyOwners(RaftGroups groups, KeyRing ring, WrittenValues written)
{
    private Dictionary<string, HashSet<ulong?>>? _owners;

    public KeyLocation Locate(string key, RaftGroup group)
    {
        if (groups.All.Length == 1)
            return KeyLocation.ThisGroup;
        _owners ??= FindOwners();
        if (!_owners.TryGetValue(key, out var owners))
            return KeyLocation.Unknown;
        return owners.Count == 1 && owners.Contains(group.Id) ? KeyLocation.ThisGroup : KeyLocation.OtherGroup;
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
