using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Groups;

/// <summary>
/// Splits the disks of a run by Raft group. Each group has its own log, snapshots and store, in a folder
/// <c>group-N</c> unless it is the only one. All groups of a node share its sidecar, its keys and its nonce counter.
/// </summary>
internal sealed class RaftGroups
{
    public RaftGroups(RunRecord run)
    {
        var views = run.Disks.SelectMany(image => image.Files)
            .Where(file => Places.Of(file.KnownPath) is Place.RaftLog or Place.Store or Place.Snapshots)
            .Select(GroupOf)
            .Distinct()
            .DefaultIfEmpty()
            .Order()
            .Select(id => new RaftGroup(id, IsDefault: false, Reduce(run, file => GroupOf(file) == id)))
            .ToList();
        var chosen = FindDefault(views);
        All = [.. views.Select(group => group with { IsDefault = ReferenceEquals(group, chosen) })];
        DefaultRun = chosen?.Run ?? Reduce(run, _ => false);
    }

    /// <summary>The Raft groups, ordered by id. Never empty.</summary>
    public ImmutableArray<RaftGroup> All { get; }

    /// <summary>
    /// The run restricted to the default Raft group's files, or to the sidecars if that group was not captured.
    /// </summary>
    public RunRecord DefaultRun { get; }

    /// <summary>
    /// Runs a check for each Raft group with that group's keys and cutovers. With the raft envelope enabled,
    /// non-default groups are reported as unchecked instead. With several groups, findings name theirs.
    /// </summary>
    public void CheckEach(AuditNotes notes, Action<RaftGroup, DiskKeys> check)
    {
        foreach (var group in All)
        {
            using var keys = new DiskKeys(group.Run, group.IsDefault);
            notes.Scope = All.Length > 1 ? group.Name : null;
            if (group.IsDefault || !keys.HasRaftEnvelope)
            {
                check(group, keys);
                continue;
            }

            notes.Doubt(new Finding(
                EvidenceKinds.SeveralGroups,
                "the raft envelope is enabled, but the sidecars have a cutover index only for the default group, so "
                    + "this group's log and store were not checked"));
        }

        notes.Scope = null;
    }

    /// <summary>
    /// Finds the default Raft group: the lowest id except 0, which is reserved for timestamps. An id above 1 qualifies
    /// only if it holds the writer registry, since the copy may be incomplete.
    /// </summary>
    private static RaftGroup? FindDefault(List<RaftGroup> groups) =>
        groups.Find(group => group.Id > 0) is { } lowest && (lowest.Id == 1 || HasRegistry(lowest))
            ? lowest
            : groups.Find(group => group.Id is null);

    private static bool HasRegistry(RaftGroup group)
    {
        // What cannot be read here is reported when the group is checked.
        var ignored = new AuditNotes();
        var isFound = RowSources.AreUnknown(group.Run.Disks);
        foreach (var image in group.Run.Disks)
        {
            DiskWalk.Rows(image, ignored, source =>
                isFound = isFound || source.Survey().Registry.Count > 0);
        }

        return isFound;
    }

    private static ulong? GroupOf(DiskFile file) => Places.GroupOf(file.KnownPath);

    private static RunRecord Reduce(RunRecord run, Func<DiskFile, bool> isKept) =>
        run with { Disks = [.. run.Disks.Select(image => Reduce(image, isKept))] };

    private static DiskImage Reduce(DiskImage image, Func<DiskFile, bool> isKept)
    {
        var sidecars = SidecarFile.Candidates(image);
        return image with { Files = [.. image.Files.Where(file => isKept(file) || sidecars.Contains(file))] };
    }
}
