using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>The part of the replayed log that belongs to one key of a history, which may stand for several.</summary>
/// <param name="log">The whole log.</param>
/// <param name="key">The key of the operations.</param>
/// <param name="versions">The versions of its rows in log order.</param>
internal sealed class KeyLog(LoggedWrites log, string key, IEnumerable<RowVersion> versions)
{
    private readonly ILookup<LoggedRequest, (string Owner, RowVersion Version)> _written =
        versions.ToLookup(version => version.Writer, version => (RowName.OwnerOf(version.Row.Key), version));

    private readonly Dictionary<(string Owner, GroupReplay Group), KeyShapes> _shapes = [];

    public LoggedWrites All => log;

    public string Key => key;

    /// <summary>The requests that wrote any of the rows.</summary>
    public IEnumerable<LoggedRequest> Requests => _written.Select(request => request.Key);

    /// <summary>Whether an operation may use this key of a client.</summary>
    public static bool Names(Attempt attempt, string owner) =>
        !RedisKeys.AreNamedBy(attempt) || RedisKeys.Of(attempt).Contains(owner, StringComparer.Ordinal);

    /// <summary>Whether a canary was stored that no write sent, or only one that failed. No race does that.</summary>
    public bool HasUnsentValue() => _written.SelectMany(request => request)
        .SelectMany(one => log.MarkedIn(one.Version.Row))
        .Any(canary => !log.WritersOf(canary).Any(writer => writer.Completion.Type != OperationType.Fail));

    /// <summary>The keys of clients that a request wrote a row of.</summary>
    public IEnumerable<string> OwnersIn(LoggedRequest request) =>
        _written[request].Select(one => one.Owner).Distinct(StringComparer.Ordinal);

    /// <summary>The rows that a request made different, by the key of the client. Fences hold nothing.</summary>
    public ILookup<string, Mutation> ChangesBy(LoggedRequest request) => _written[request]
        .Where(one => !RowName.IsFence(one.Version.Row.Key)
            && !one.Version.Row.HasValue(one.Version.Previous?.Row.Value))
        .ToLookup(one => one.Owner, one => one.Version.Row, StringComparer.Ordinal);

    /// <summary>The shapes of a key in the Raft group of a request.</summary>
    public KeyShapes ShapesOf(string owner, LoggedRequest request)
    {
        var group = log.Replay.GroupOf(request);
        if (_shapes.TryGetValue((owner, group), out var shapes))
            return shapes;
        return _shapes[(owner, group)] = new KeyShapes(_written.Where(one => log.Replay.GroupOf(one.Key) == group)
            .SelectMany(rows => rows.Where(one => one.Owner == owner), (_, one) => one.Version));
    }

    /// <summary>The operation that sent a request, or all that may have.</summary>
    public List<Attempt> SendersOf(LoggedRequest request) => log.OperationOf(request) is { } known
        ? [known]
        :
        [
            .. log.OperationsOn(key).Where(one => log.SpanOf(request).Overlaps(one)
                && one.Completion.Type != OperationType.Fail
                && one.Invocation.Function != FunctionName.Read
                && OwnersIn(request).All(owner => Names(one, owner))),
        ];
}
