namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// The state machine of one Raft group of elastickv (kv/fsm.go and store/lsm_store.go at d9a031d), with its bugs. The
/// log holds refused requests too and no outcomes, so only these rules tell what each request did.
/// </summary>
internal sealed class TransactionRules
{
    private readonly Dictionary<string, RowVersion> _rows = new(StringComparer.Ordinal);

    /// <summary>
    /// The lock rows, by the key that they lock. A PREPARE holds a lock; any other writer has deleted it.
    /// </summary>
    private readonly Dictionary<string, RowVersion> _locks = new(StringComparer.Ordinal);

    private readonly Dictionary<(string, ulong), LoggedRequest> _decisions = [];

    public IEnumerable<RowVersion> VersionsOf(string key) => _rows.GetValueOrDefault(key)?.AndEarlier() ?? [];

    /// <summary>The COMMIT or ABORT of a transaction's primary key, if that key is in this group.</summary>
    public LoggedRequest? DecisionOf(LoggedRequest request) => _decisions.GetValueOrDefault(request.Transaction);

    /// <summary>The request that deleted the lock that a PREPARE took on a key.</summary>
    public LoggedRequest? UnlockerOf(LoggedRequest prepare, string key) =>
        At(_locks, key, prepare.Start) is { } held && held.Writer == prepare ? held.Next?.Writer : null;

    public RequestOutcome Apply(LoggedRequest request) => request.Phase switch
    {
        RequestPhase.Commands => Write(request, request.Rows),
        RequestPhase.Prepare => Prepare(request),
        _ when request.Primary.Length > 0 && request.Commit <= request.Start => RequestOutcome.Refused,
        RequestPhase.OnePhase => OnePhase(request),
        _ => Resolve(request),
    };

    private static RowVersion? At(Dictionary<string, RowVersion> rows, string key, ulong timestamp)
    {
        var version = rows.GetValueOrDefault(key);
        while (version?.Timestamp > timestamp)
            version = version.Previous;
        return version?.Timestamp == timestamp ? version : null;
    }

    private static bool IsNewer(Dictionary<string, RowVersion> rows, string key, LoggedRequest request) =>
        rows.GetValueOrDefault(key)?.Timestamp > request.Start;

    private static RowVersion Add(Dictionary<string, RowVersion> rows, Mutation row, LoggedRequest request)
    {
        var previous = rows.GetValueOrDefault(row.Key);
        var version = rows[row.Key] = new RowVersion(row, request.Commit, request, previous);
        previous?.Next = version;
        return version;
    }

    private RequestOutcome OnePhase(LoggedRequest request)
    {
        if (request.Rows.Find(row => row.IsPrefix) is { } prefix)
        {
            var live = _rows.Values.Select(version => version.Row)
                .Where(row => row.Value is not null && row.Key.StartsWith(prefix.Key, StringComparison.Ordinal));
            return Write(request, [.. live.Select(row => row with { Value = null })]);
        }

        if (At(_rows, request.Primary, request.PreviousCommit) is not null)
            return RequestOutcome.AlreadyDone;
        if (request.Rows.Exists(row => LockOn(row) is not null))
            return RequestOutcome.Refused;
        if (request.Rows.TrueForAll(row => At(_rows, row.Key, request.Commit) is not null))
            return RequestOutcome.Skipped;
        return request.Rows.Exists(row => IsNewer(_rows, row.Key, request)) || HasStaleRead(request)
            ? RequestOutcome.Refused
            : Write(request, request.Rows);
    }

    private RequestOutcome Prepare(LoggedRequest request)
    {
        if (request.Rows.Exists(row => IsNewer(_rows, row.Key, request) || IsLockedByOther(row, request)))
            return RequestOutcome.Refused;
        if (request.Rows.TrueForAll(row => At(_locks, row.Key, request.Start) is not null))
            return RequestOutcome.Skipped;
        if (request.Rows.Exists(row => IsNewer(_locks, row.Key, request)) || HasStaleRead(request))
            return RequestOutcome.Refused;
        request.Rows.ForEach(row => Add(_locks, row, request));
        return RequestOutcome.Applied;
    }

    /// <summary>A COMMIT or ABORT. Both pass over a key that is not locked.</summary>
    private RequestOutcome Resolve(LoggedRequest request)
    {
        var commits = request.Phase == RequestPhase.Commit;
        var hasPrimary = request.Rows.Exists(row => row.Key == request.Primary);
        var decision = DecisionOf(request);
        var contradicts = commits
            ? decision is not null && (decision.Phase != RequestPhase.Commit || decision.Commit != request.Commit)
            : hasPrimary && decision?.Phase == RequestPhase.Commit;
        var locks = request.Rows.Select(LockOn).OfType<RowVersion>()
            .Where(held => commits || held.Timestamp == request.Start)
            .ToList();
        if (contradicts || locks.Exists(held => held.Writer.Transaction != request.Transaction))
            return RequestOutcome.Refused;
        if (hasPrimary)
            _decisions.TryAdd(request.Transaction, request);
        locks.ForEach(held => Add(_locks, held.Row, request));
        return Write(request, commits ? locks.ConvertAll(held => held.Row) : []);
    }

    private RequestOutcome Write(LoggedRequest request, List<Mutation> rows)
    {
        request.Written.AddRange(rows.Select(row => Add(_rows, row, request)));
        return RequestOutcome.Applied;
    }

    private bool HasStaleRead(LoggedRequest request) => request.Reads.Exists(key => IsNewer(_rows, key, request));

    private bool IsLockedByOther(Mutation row, LoggedRequest request) =>
        LockOn(row) is { } held && held.Writer.Transaction != request.Transaction;

    private RowVersion? LockOn(Mutation row) =>
        _locks.GetValueOrDefault(row.Key) is { Writer.Phase: RequestPhase.Prepare } held ? held : null;
}
