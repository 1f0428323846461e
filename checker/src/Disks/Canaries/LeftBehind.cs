using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// The parts of Raft logs in which stands what a leader wrote that was cut off before it got the raft cutover: it takes values for as long as it does not know that it
/// lost its office, in clear, and whatever phase the rest of the cluster has reached. None of it was ever committed.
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
        // What cannot be read here is reported by the checkers that judge it.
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
