using System.Diagnostics.CodeAnalysis;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>The replayed requests of one Raft group, and the store to compare them with.</summary>
internal sealed class GroupReplay
{
    private readonly GroupStore _store;
    private readonly ILookup<string, (Mutation Row, ulong Timestamp)> _stored;
    private readonly Dictionary<string, bool> _agrees = new(StringComparer.Ordinal);
    private readonly ulong _highest;

    public GroupReplay(List<LoggedRequest> requests, GroupStore store)
    {
        (Requests, _store) = (requests, store);
        _stored = store.Versions.ToLookup(version => version.Row.Key, StringComparer.Ordinal);
        if (requests.Exists(request => request.Phase == RequestPhase.Commands))
            FillInCommands();
        foreach (var (order, request) in requests.Index())
        {
            request.Order = order;
            request.Outcome = Rules.Apply(request);
            _highest = Math.Max(_highest, request.Commit);
        }
    }

    /// <summary>Null for the only group.</summary>
    public ulong? Id { get; init; }

    public List<LoggedRequest> Requests { get; }

    public TransactionRules Rules { get; } = new();

    /// <summary>The node that led each term, as far as it is known.</summary>
    public Dictionary<ulong, string> Leaders { get; init; } = [];

    /// <summary>Whether the store holds exactly the replay's versions of every row of a request.</summary>
    public bool IsConfirmed(LoggedRequest request, [NotNullWhen(false)] out string? reason)
    {
        reason = null;
        if (request.Index > _store.Index)
        {
            reason = $"the store of {_store.Node} has not applied log entry {request.Index}";
        }
        else if (request.Commit <= _store.RetentionMark)
        {
            reason = $"the store of {_store.Node} has compacted the versions of log entry {request.Index}";
        }
        else if (request.Rows.Find(row => !Agrees(row.Key)) is { } different)
        {
            reason = $"the replay of the log and the store of {_store.Node} differ in the row "
                + $"{PrintableKey.Of(Encoding.Latin1.GetBytes(different.Key))} of log entry {request.Index}";
        }

        return reason is null;
    }

    private bool Agrees(string key) => _agrees.TryGetValue(key, out var agrees) ? agrees : _agrees[key] = Compare(key);

    private bool Compare(string key)
    {
        var replayed = Rules.VersionsOf(key)
            .Where(version => version.Writer.Index <= _store.Index && version.Timestamp > _store.RetentionMark)
            .DistinctBy(version => version.Timestamp)
            .ToDictionary(version => version.Timestamp);
        return _stored[key]
                .Where(stored => stored.Timestamp > _store.RetentionMark && stored.Timestamp <= _highest)
                .All(stored => replayed.Remove(stored.Timestamp, out var same) && same.Row.HasValue(stored.Row.Value))
            && replayed.Count == 0;
    }

    /// <summary>
    /// A node that logs commands raises its timestamp with every request. The rows of a command are those that the
    /// store has at that timestamp, unless another request names them.
    /// </summary>
    private void FillInCommands()
    {
        var named = Requests.SelectMany(request => request.Rows, (request, row) => (request.Commit, Row: row))
            .ToLookup(one => (one.Commit, one.Row.Key), one => one.Row);
        var rows = _store.Versions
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
