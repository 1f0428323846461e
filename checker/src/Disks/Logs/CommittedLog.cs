using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// Reconstructs from the disks which entries a Raft group committed and how far each node applied them. An entry is
/// committed if a WAL records that or a node applied it, and lost if another leader superseded it.
/// </summary>
internal sealed class CommittedLog
{
    private readonly TermRanges _committed = new();
    private readonly Dictionary<ulong, ulong> _firstOfTerm = [];
    private readonly Dictionary<DiskImage, ReplicaProgress> _replicas = new(ReferenceEqualityComparer.Instance);

    /// <summary>The last index that is known to be committed, or 0.</summary>
    public ulong Last => _committed.LastBefore(ulong.MaxValue);

    /// <param name="run">One group's share of the disks.</param>
    public static CommittedLog Of(RunRecord run)
    {
        var log = new CommittedLog();
        foreach (var image in run.Disks)
            log.AddRecorded(log._replicas[image] = ReplicaProgress.Of(image));
        foreach (var replica in log._replicas.Values)
            log.AddApplied(replica);
        return log;
    }

    /// <summary>The index up to which a node had certainly applied the log, or 0.</summary>
    public ulong AppliedBy(DiskImage image) => ProgressOf(image).Applied;

    /// <summary>Checks whether any disk proves that the entry was committed.</summary>
    public bool IsCommitted(WalEntry entry) => _committed.Contains(entry.Index, entry.Term);

    /// <summary>
    /// Checks whether an entry can never commit: another was committed at its index, or a later term began at or below
    /// that index.
    /// </summary>
    public bool IsLost(WalEntry entry) => !IsCommitted(entry) && IsReplaced(entry.Index, entry.Term);

    private ReplicaProgress ProgressOf(DiskImage image) =>
        _replicas.GetValueOrDefault(image) ?? ReplicaProgress.Of(image);

    private bool IsReplaced(ulong index, ulong term) =>
        _committed.LastBefore(term) >= index || _firstOfTerm.Any(later => later.Key > term && later.Value <= index);

    private void AddRecorded(ReplicaProgress replica)
    {
        _committed.Add(replica.Committed);
        foreach (var (term, first) in replica.FirstOfTerm)
            _firstOfTerm[term] = Math.Min(first, _firstOfTerm.GetValueOrDefault(term, first));
    }

    /// <summary>
    /// Marks a replica's applied entries as committed, unless its applied index came from a snapshot. Also skips a
    /// replica that applied a superseded entry, which is a bug for the checkers to find.
    /// </summary>
    private void AddApplied(ReplicaProgress replica)
    {
        if (replica.Terms.Runs is not [.., var tail] || _committed.Contains(tail.Last, tail.Term))
            return;
        var applied = replica.Applied;
        if (applied > replica.Snapshot && replica.Terms.At(applied) is { } term && !IsReplaced(applied, term))
            _committed.Add(replica.Terms, applied);
    }
}
