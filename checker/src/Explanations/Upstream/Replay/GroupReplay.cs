using System.Diagnostics.CodeAnalysis;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>The replayed requests of one Raft group, and the stores to compare them with.</summary>
internal sealed class GroupReplay
{
    private readonly GroupStore[] _stores;
    private readonly Dictionary<(string Node, string Key), bool> _agrees = [];
    private readonly HashSet<(string, ulong)> _committed;
    private readonly ulong _highest;

    public GroupReplay(List<LoggedRequest> requests, params GroupStore[] stores)
    {
        (Requests, _stores) = (requests, stores);
        if (requests.Exists(request => request.Phase == RequestPhase.Commands))
            FillInCommands();
        _committed = [.. requests.Where(one => one.Phase == RequestPhase.Commit).Select(one => one.Transaction)];
        Rules = new TransactionRules(TookEffect) { Observed = new StoredOutcomes(requests, stores) };
        var highestApplied = 0UL;
        foreach (var (order, request) in requests.Index())
        {
            request.Order = order;
            request.Outcome = Rules.Apply(request);
            request.HighestBefore = highestApplied;
            if (request.Outcome == RequestOutcome.Applied)
                highestApplied = Math.Max(highestApplied, request.Commit);
            _highest = Math.Max(_highest, request.Commit);
        }
    }

    /// <summary>The Raft group's id, or null in a single-group cluster.</summary>
    public ulong? Id { get; init; }

    public List<LoggedRequest> Requests { get; }

    public TransactionRules Rules { get; }

    /// <summary>The node that led each term, as far as it is known.</summary>
    public Dictionary<ulong, string> Leaders { get; init; } = [];

    /// <summary>
    /// Checks that some replica stores exactly the row versions that log replay predicts for a request, ignoring
    /// garbage-collected ones. One match suffices, since even the fullest replica may have diverged.
    /// </summary>
    public bool IsConfirmed(LoggedRequest request, [NotNullWhen(false)] out string? reason)
    {
        reason = Array.Exists(_stores, store => FindMismatch(store, request) is null)
            ? null
            : FindMismatch(_stores[0], request);
        return reason is null;
    }

    /// <summary>
    /// Checks whether a replica stores the row that a request wrote, or may have garbage-collected it. For a PREPARE,
    /// checks that a COMMIT exists.
    /// </summary>
    public bool TookEffect(LoggedRequest request, Mutation row) => request.Phase == RequestPhase.Prepare
        ? _committed.Contains(request.Transaction)
        : Array.Exists(_stores, store => request.Commit <= store.RetentionMark
            || store.ByKey[row.Key].Any(one => one.Timestamp == request.Commit && one.Row.HasValue(row.Value)));

    private string? FindMismatch(GroupStore store, LoggedRequest request)
    {
        // A store does not note the entries that write nothing.
        if (request.Index > store.Index
            && Requests.Take(request.Order + 1).Any(one => one.Index > store.Index && one.Written.Count > 0))
            return $"the store of {store.Node} has not applied log entry {request.Index}";
        return request.Rows.Find(row => !Agrees(store, row.Key)) is { } different
            ? $"the replay of the log and the store of {store.Node} differ in the row "
                + $"{PrintableKey.Of(Encoding.Latin1.GetBytes(different.Key))} of log entry {request.Index}"
            : null;
    }

    private bool Agrees(GroupStore store, string key) => _agrees.TryGetValue((store.Node, key), out var agrees)
        ? agrees
        : _agrees[(store.Node, key)] = Compare(store, key);

    private bool Compare(GroupStore store, string key)
    {
        var replayed = Rules.VersionsOf(key)
            .Where(version => version.Writer.Index <= store.Index)
            .DistinctBy(version => version.Timestamp)
            .ToDictionary(version => version.Timestamp);
        return store.ByKey[key]
                .Where(stored => stored.Timestamp <= _highest)
                .All(stored => replayed.Remove(stored.Timestamp, out var same) && same.Row.HasValue(stored.Row.Value))
            && replayed.Keys.All(timestamp => timestamp <= store.RetentionMark);
    }

    /// <summary>
    /// Derives the timestamp and rows of each logged command. Timestamps increase with every request, and a command's
    /// rows are those stored at its timestamp that no other request lists.
    /// </summary>
    private void FillInCommands()
    {
        var named = Requests.SelectMany(request => request.Rows, (request, row) => (request.Commit, Row: row))
            .ToLookup(one => (one.Commit, one.Row.Key), one => one.Row);
        var rows = _stores[0].Versions
            .Where(stored => !named[(stored.Timestamp, stored.Row.Key)].Any(row => row.HasValue(stored.Row.Value)))
            .ToLookup(stored => stored.Timestamp, stored => stored.Row);
        var last = 0UL;
        foreach (var request in Requests)
        {
            last = Math.Max(request.Commit, last + 1);
            if (request.Phase != RequestPhase.Commands)
                continue;
            request.Start = request.Commit = last;
            request.Rows.AddRange(rows[last]);
        }
    }
}
