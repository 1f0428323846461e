using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// The log terms, votes, commit index and applied index of one captured replica. Read once and shared by all checkers.
/// </summary>
internal sealed class ReplicaProgress
{
    private readonly DiskImage _image;
    private readonly WalLog _log;
    private readonly Lazy<ulong> _stored;

    private ReplicaProgress(DiskImage image)
    {
        _image = image;
        _stored = new Lazy<ulong>(ReadStoreIndex);
        _log = new WalLog(image) { OnState = Take };
        DiskWalk.Guard(image, new AuditNotes(), DataPaths.Wal, () =>
        {
            foreach (var entry in _log.Entries())
                FirstOfTerm[entry.Term] = Math.Min(entry.Index, FirstOfTerm.GetValueOrDefault(entry.Term, entry.Index));
        });
        Committed.Add(Terms, RecordedCommit);
    }

    /// <summary>The terms of the entries in the replica's final log.</summary>
    public LogTerms Terms => _log.Terms;

    /// <summary>The lowest index that the replica's WAL has for each term, including overwritten entries.</summary>
    public Dictionary<ulong, ulong> FirstOfTerm { get; } = [];

    /// <summary>
    /// The entries that the replica's log records as committed, even if a snapshot later replaced them.
    /// </summary>
    public TermRanges Committed { get; } = new();

    public HashSet<(ulong Term, ulong Candidate)> Votes { get; } = [];

    /// <summary>
    /// The commit index in the WAL. A lower bound, since a node may apply entries before persisting it.
    /// </summary>
    public ulong RecordedCommit => _log.Committed;

    /// <summary>The index of its newest snapshot file, or 0.</summary>
    public ulong Snapshot => _image.Files.Max(SnapshotFile.IndexOf) ?? 0;

    /// <summary>
    /// The replica's applied index. A lower bound, since a store does not record entries that write no row.
    /// </summary>
    public ulong Applied => Math.Max(_stored.Value, _log.NewestSnapshot);

    public static ReplicaProgress Of(DiskImage image) => Derived.FromFiles(image.Files, () => new ReplicaProgress(image));

    /// <summary>
    /// Records a hard state's vote and commit index. The commit index counts only if its entry is from the current
    /// term, because the log must then match the leader's.
    /// </summary>
    private void Take(WalState state)
    {
        if (state.Vote != 0)
            Votes.Add((state.Term, state.Vote));
        if (Terms.At(state.Commit) == state.Term)
            Committed.Add(Terms, state.Commit);
    }

    private ulong ReadStoreIndex()
    {
        var index = 0UL;
        DiskWalk.Rows(_image, new AuditNotes(), source =>
        {
            if (Places.Of(source.File.KnownPath) == Place.Store)
                index = Math.Max(index, source.Survey().HighestApplied);
        });
        return index;
    }
}
