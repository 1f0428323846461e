using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// The committed log of one Raft group, merged from all captures, up to its first gap. An entry of an unknown format is
/// left out. The rows that it changed then differ from the store, so nothing is proved about them.
/// </summary>
internal sealed class GroupLog
{
    private readonly Dictionary<ulong, WalEntry> _committed = [];
    private readonly HashSet<(ulong Term, ulong Voter, ulong Candidate)> _votes = [];
    private readonly Dictionary<ulong, string> _nodes = [];
    private ulong _last;

    public GroupLog(RunRecord run, DiskKeys keys, CancellationToken cancellationToken)
    {
        foreach (var image in run.Disks)
        {
            cancellationToken.ThrowIfCancellationRequested();
            Merge(image, FullNodeId.Of(keys.IdentityOf(image).RaftId));
        }

        Gap = _committed.Count == 0 ? "no Raft log was captured" : null;
        for (var index = LoggedVersions.First; index <= _last && Gap is null; index++)
        {
            if (!_committed.Remove(index, out var entry))
                Gap = $"no captured Raft log holds entry {index}";
            else if (Open(entry, keys) is { } requests)
                Requests.AddRange(requests);
            else
                Gap = $"log entry {index} cannot be decrypted";
        }
    }

    public List<LoggedRequest> Requests { get; } = [];

    /// <summary>Why <see cref="Requests"/> ends early, for people; null if it does not.</summary>
    public string? Gap { get; }

    /// <summary>The index of the first entry that was left out for its format.</summary>
    public ulong? FirstUnknown { get; private set; }

    /// <summary>By term, the node that has more stored votes than all other candidates together.</summary>
    public Dictionary<ulong, string> FindLeaders()
    {
        var leaders = new Dictionary<ulong, string>();
        foreach (var term in _votes.GroupBy(vote => vote.Term))
        {
            var (candidate, votes) = term.CountBy(vote => vote.Candidate).MaxBy(count => count.Value);
            if (2 * votes > term.Count() && _nodes.TryGetValue(candidate, out var node))
                leaders[term.Key] = node;
        }

        return leaders;
    }

    private List<LoggedRequest>? Open(WalEntry entry, DiskKeys keys)
    {
        if (entry.Type != 0 || entry.Data.IsEmpty)
            return [];
        if (!OpenedEntries.TryPlain(entry, keys, out var plain))
            return null;
        if (RequestReader.Read(plain, entry.Index, entry.Term) is { } requests)
            return requests;
        FirstUnknown ??= entry.Index;
        return [];
    }

    /// <summary>Takes each entry as soon as it is committed, because a snapshot may replace this log later.</summary>
    private void Merge(DiskImage image, ulong member)
    {
        _nodes[member] = image.Node;
        var pending = new PriorityQueue<WalEntry, ulong>();
        WalLog? log = null;
        log = new WalLog(image) { OnState = Take };

        // The disk checkers report what cannot be read.
        DiskWalk.Guard(image, new AuditNotes(), "wal", () =>
        {
            foreach (var entry in log.Entries().Where(entry => !_committed.ContainsKey(entry.Index)))
                pending.Enqueue(entry, entry.Index);
        });

        void Take(WalState state)
        {
            _last = Math.Max(_last, state.Commit);
            if (state.Vote != 0)
                _votes.Add((state.Term, member, state.Vote));
            while (pending.TryPeek(out var entry, out var index) && index <= state.Commit)
            {
                pending.Dequeue();
                if (log!.Terms.At(index) == entry.Term)
                    _committed.TryAdd(index, entry);
            }
        }
    }
}
