using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// The byte ranges of Raft logs that hold uncommitted entries of a leader that was partitioned before the Raft cutover.
/// Such a stale leader keeps appending cleartext, whatever phase the cluster has reached.
/// </summary>
internal sealed class LeftBehind
{
    private readonly Dictionary<DiskFile, List<(long Start, long End)>> _parts = new(ReferenceEqualityComparer.Instance);

    public LeftBehind(RunRecord run)
    {
        if (!run.PhasesReached.Contains(Phase.Phase2))
            return;
        var group = new RaftGroups(run).DefaultRun;
        using var keys = new DiskKeys(group);
        var committed = CommittedLog.Of(group);
        foreach (var image in group.Disks)
            Add(image, keys, committed);
    }

    public bool Contains(DiskFile file, long offset) =>
        _parts.TryGetValue(file, out var parts) && parts.Exists(part => part.Start <= offset && offset < part.End);

    private void Add(DiskImage image, DiskKeys keys, CommittedLog committed)
    {
        // Other checkers report unreadable data.
        var ignored = new AuditNotes();
        var watch = new CutoverWatch(keys, committed);
        DiskWalk.Entries(image, ignored, (log, entry) =>
        {
            if (watch.IsLeftBehind(log, entry))
            {
                // A repair keeps the segment as it was, with the same offsets, under another name.
                foreach (var file in image.Files.Where(file => file.Path == entry.File || file.Path == entry.File + ".broken"))
                    Add(file, entry.Offset, entry.End);
            }
        });
    }

    private void Add(DiskFile file, long start, long end)
    {
        if (!_parts.TryGetValue(file, out var parts))
            _parts[file] = parts = [];
        if (parts is [.., var last] && last.End == start)
            parts[^1] = (last.Start, end);
        else
            parts.Add((start, end));
    }
}
