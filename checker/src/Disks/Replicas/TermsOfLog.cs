using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>
/// Summarizes one node's WAL by term: its votes, its first entries, and any commits of entries from older terms.
/// </summary>
internal sealed class TermsOfLog
{
    private readonly WalLog _log;
    private readonly List<WalState> _suspect = [];
    private readonly bool _isWhole;
    private ulong _firstTerm = ulong.MaxValue;
    private WalState _state;
    private ulong _termOfEntries;
    private ulong _termOfEntriesAtState;

    public TermsOfLog(DiskImage image)
    {
        Image = image;
        _log = new WalLog(image) { OnState = Take };

        // The envelope checker reports unreadable data.
        var isRead = DiskWalk.Guard(image, new AuditNotes(), DataPaths.Wal, () =>
        {
            foreach (var entry in _log.Entries())
                Take(entry);
        });
        _isWhole = isRead && _log.Damage.Count == 0;
    }

    public DiskImage Image { get; }

    /// <summary>The candidate that the node voted for in each term.</summary>
    public Dictionary<ulong, ulong> Votes { get; } = [];

    public Dictionary<ulong, WalEntry> FirstEntries { get; } = [];

    /// <summary>
    /// The Raft hard states that advance the commit index to an entry of an older term, while entries of the current
    /// term were being appended. A leader must never commit this way.
    /// </summary>
    public List<WalState> OlderCommits { get; } = [];

    /// <summary>
    /// Checks whether the WAL is intact and covers the start of a term, so that it would contain any vote in it.
    /// </summary>
    public bool Spans(ulong term) => _isWhole && _firstTerm < term && term <= _state.Term;

    private void Take(WalEntry entry)
    {
        FirstEntries.TryAdd(entry.Term, entry);
        OlderCommits.AddRange(_suspect.Where(state => state.Term == entry.Term));
        _suspect.Clear();
        _termOfEntries = entry.Term;
    }

    /// <summary>
    /// Records a hard state's vote, and whether it commits an entry of an older term. The first commit after a term's
    /// first entry is ignored, because the node may have learned it before becoming leader.
    /// </summary>
    private void Take(WalState state)
    {
        if (state.Vote != 0)
            Votes[state.Term] = state.Vote;
        if (_termOfEntriesAtState == state.Term && state.Commit > _state.Commit && _log.Terms.At(state.Commit) < state.Term)
            _suspect.Add(state);
        (_firstTerm, _state, _termOfEntriesAtState) = (Math.Min(_firstTerm, state.Term), state, _termOfEntries);
    }
}
