using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>
/// Checks Raft's state machine safety: committed entries have the same term and content in every log (Ongaro 2014,
/// §3.6.3).
/// </summary>
internal sealed class LogComparison(AuditNotes notes)
{
    private readonly Dictionary<ulong, (ulong Term, int Type, UInt128 Content, DiskImage Image)> _entries = [];

    public static void Judge(RunRecord run, AuditNotes notes)
    {
        var comparison = new LogComparison(notes);
        foreach (var image in run.Disks)
            comparison.Add(image);
    }

    private void Add(DiskImage image)
    {
        // A later entry at the same index replaces an earlier one. The envelope checker reports unreadable data.
        var own = new Dictionary<ulong, WalEntry>();
        var log = DiskWalk.Entries(image, new AuditNotes(), entry => own[entry.Index] = entry);
        foreach (var (index, entry) in own.Where(held => held.Key <= log.Committed && log.Terms.At(held.Key) == held.Value.Term))
        {
            var content = RowDigest.Of(entry.Data.Span);
            if (!_entries.TryGetValue(index, out var known))
            {
                _entries[index] = (entry.Term, entry.Type, content, image);
                continue;
            }

            notes.Count("log-entries-compared");
            if (known.Term != entry.Term || known.Type != entry.Type || known.Content != content)
                Found(image, entry, known.Term, known.Image);
        }
    }

    private void Found(DiskImage image, WalEntry entry, ulong term, DiskImage other) => notes.Violation(ReplicaKinds.LogDiffers, image.Node, kind => new Finding(
        kind,
        $"entry {entry.Index} is committed on {image.Node} and on {other.Node}, but it "
            + (term == entry.Term
                ? "has different contents on each"
                : $"has term {entry.Term} on one and term {term} on the other"))
    {
        Node = image.Node,
        Capture = image.Label,
        File = entry.File,
        Offset = entry.Offset,
    });
}
