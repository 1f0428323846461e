using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>What one log tells of the terms that its node went through.</summary>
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

        // What cannot be read is told by the checker of envelopes.
        var isRead = DiskWalk.Guard(image, new AuditNotes(), "wal", () =>
        {
            foreach (var entry in _log.Entries())
                Take(entry);
        });
        _isWhole = isRead && _log.Damage.Count == 0;
    }

    public DiskImage Image { get; }

    /// <summary>By term, whom the node voted for.</summary>
    public Dictionary<ulong, ulong> Votes { get; } = [];

    /// <summary>By term, the first entry of it.</summary>
    public Dictionary<ulong, WalEntry> FirstEntries { get; } = [];

    /// <summary>States that commit up to an entry of an older term, and stand between entries of their own: a node that wrote those as leader led all the while.</summary>
    public List<WalState> OlderCommits { get; } = [];

    /// <summary>Whether it can be read from before a term to that term or later, so that a vote in it would be seen.</summary>
    public bool Spans(ulong term) => _isWhole && _firstTerm < term && term <= _state.Term;

    private void Take(WalEntry entry)
    {
        FirstEntries.TryAdd(entry.Term, entry);
        OlderCommits.AddRange(_suspect.Where(state => state.Term == entry.Term));
        _suspect.Clear();
        _termOfEntries = entry.Term;
    }

    /// <summary>The first state behind a term's first entry proves nothing: it may tell what the node had learnt as a candidate.</summary>
    private void Take(WalState state)
    {
        if (state.Vote != 0)
            Votes[state.Term] = state.Vote;
        if (_termOfEntriesAtState == state.Term && state.Commit > _state.Commit && _log.Terms.At(state.Commit) < state.Term)
            _suspect.Add(state);
        (_firstTerm, _state, _termOfEntriesAtState) = (Math.Min(_firstTerm, state.Term), state, _termOfEntries);
    }
}
