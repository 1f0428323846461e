using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// How far one replica of one Raft group had come when it was captured. Its files are read once for all checkers, which
/// report what cannot be read.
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
        DiskWalk.Guard(image, new AuditNotes(), "wal", () =>
        {
            foreach (var entry in _log.Entries())
                FirstOfTerm[entry.Term] = Math.Min(entry.Index, FirstOfTerm.GetValueOrDefault(entry.Term, entry.Index));
        });
        Committed.Add(Terms, RecordedCommit);
    }

    /// <summary>What its log holds in the end.</summary>
    public LogTerms Terms => _log.Terms;

    /// <summary>The lowest index that it has ever held of each term.</summary>
    public Dictionary<ulong, ulong> FirstOfTerm { get; } = [];

    /// <summary>The entries that its log records as committed, even if a snapshot replaced them later.</summary>
    public TermRanges Committed { get; } = new();

    public HashSet<(ulong Term, ulong Candidate)> Votes { get; } = [];

    /// <summary>A lower bound: a node need not write its commit index before it applies an entry.</summary>
    public ulong RecordedCommit => _log.Committed;

    /// <summary>The index of its newest snapshot file, or 0.</summary>
    public ulong Snapshot => _image.Files.Max(SnapshotFile.IndexOf) ?? 0;

    /// <summary>A lower bound: a store does not note an entry that writes no row.</summary>
    public ulong Applied => Math.Max(_stored.Value, _log.NewestSnapshot);

    public static ReplicaProgress Of(DiskImage image) => Derived.FromFiles(image.Files, () => new ReplicaProgress(image));

    /// <summary>Only up to an entry of the current term is the log sure to match its leader's.</summary>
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
            if (Places.Of(source.File.Path) == Place.Store)
                index = Math.Max(index, source.Survey().HighestApplied);
        });
        return index;
    }
}
