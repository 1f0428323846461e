using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// One Raft group's committed log, merged from all captures up to its first gap. Entries of unknown format are omitted,
/// so their rows cannot be verified.
/// </summary>
internal sealed class GroupLog
{
    private readonly Dictionary<ulong, WalEntry> _committed = [];
    private readonly HashSet<(ulong Term, ulong Voter, ulong Candidate)> _votes = [];
    private readonly Dictionary<ulong, string> _nodes = [];

    public GroupLog(RunRecord run, DiskKeys keys, CancellationToken cancellationToken)
    {
        var log = CommittedLog.Of(run);
        foreach (var image in run.Disks)
        {
            cancellationToken.ThrowIfCancellationRequested();
            Merge(image, log, FullNodeId.Of(keys.IdentityOf(image).RaftId));
        }

        Gap = _committed.Count == 0 ? "no Raft log was captured" : null;
        for (var index = LoggedVersions.First; index <= log.Last && Gap is null; index++)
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

    /// <summary>A message explaining why <see cref="Requests"/> is incomplete, or null.</summary>
    public string? Gap { get; }

    /// <summary>The index of the first entry that was left out for its format.</summary>
    public ulong? FirstUnknown { get; private set; }

    /// <summary>
    /// Returns each term's leader: the node seen leading, or else the one with a majority of the persisted votes.
    /// </summary>
    /// <param name="polled">The events that are about this group.</param>
    public Dictionary<ulong, string> FindLeaders(IEnumerable<RunEvent> polled)
    {
        var leaders = new Dictionary<ulong, string>();
        foreach (var term in _votes.GroupBy(vote => vote.Term))
        {
            var (candidate, votes) = term.CountBy(vote => vote.Candidate).MaxBy(count => count.Value);
            if (2 * votes > term.Count() && _nodes.TryGetValue(candidate, out var node))
                leaders[term.Key] = node;
        }

        foreach (var change in polled.Where(Leadership.IsChange))
        {
            if (change.Data is RaftObserved seen && Leadership.LeaderAfter(change) is { } node)
                leaders[seen.Term] = node;
        }

        return leaders;
    }

    private List<LoggedRequest>? Open(WalEntry entry, DiskKeys keys)
    {
        if (entry.Type != 0 || entry.Data.IsEmpty)
            return [];
        if (!OpenedEntries.TryPlain(entry, keys, out var plain))
            return null;
        if (EntryFormat.Find(plain).Line is null)
            return [];
        if (DecodedEntry.Decode(plain.ToArray()) is { IsWhole: true } decoded)
            return [.. decoded.Requests.Select(request => LoggedRequest.Create(request, entry.Index, entry.Term))];
        FirstUnknown ??= entry.Index;
        return [];
    }

    private void Merge(DiskImage image, CommittedLog log, ulong member)
    {
        _nodes[member] = image.Node;
        _votes.UnionWith(ReplicaProgress.Of(image).Votes.Select(vote => (vote.Term, member, vote.Candidate)));

        // The disk checkers report what cannot be read.
        DiskWalk.Entries(image, new AuditNotes(), entry =>
        {
            if (log.IsCommitted(entry))
                _committed.TryAdd(entry.Index, entry);
        });
    }
}
