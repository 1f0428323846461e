using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// A model of elastickv's state machine, including its bugs (kv/fsm.go and store/lsm_store.go at d9a031d). It explains
/// each logged request's outcome, and decides that outcome where the stores do not show it.
/// </summary>
/// <param name="tookEffect">
/// Whether a request wrote a row. It decides only where a longer name hides a row or lock, so that the replay fits
/// nodes with and without that bug.
/// </param>
internal sealed class TransactionRules(Func<LoggedRequest, Mutation, bool> tookEffect)
{
    private readonly VersionTable _rows = new();

    /// <summary>
    /// The history of each key's lock. A version written by a PREPARE takes the lock; any other version releases it.
    /// </summary>
    private readonly VersionTable _locks = new();

    private readonly Dictionary<(string, ulong), LoggedRequest> _decisions = [];
    private readonly HashSet<((string, ulong) Transaction, string Key)> _hiddenLocks = [];

    /// <summary>The outcomes seen in the stores, which override the model; null to use only the model.</summary>
    public StoredOutcomes? Observed { get; init; }

    public IEnumerable<RowVersion> VersionsOf(string key) => _rows.Last(key)?.AndEarlier() ?? [];

    /// <summary>The COMMIT or ABORT of a transaction's primary key, if that key is in this group.</summary>
    public LoggedRequest? DecisionOf(LoggedRequest request) => _decisions.GetValueOrDefault(request.Transaction);

    /// <summary>The request that deleted the lock that a PREPARE took on a key.</summary>
    public LoggedRequest? UnlockerOf(LoggedRequest prepare, string key) =>
        _locks.At(key, prepare.Start) is { } held && held.Writer == prepare ? held.Next?.Writer : null;

    /// <summary>
    /// Checks whether a transaction's COMMIT skipped a key because a longer key with that prefix hid its lock.
    /// </summary>
    public bool WasLockHidden(LoggedRequest request, string key) => _hiddenLocks.Contains((request.Transaction, key));

    public RequestOutcome Apply(LoggedRequest request) => request.Phase switch
    {
        RequestPhase.Commands => Write(request, request.Rows),
        RequestPhase.Prepare => Prepare(request),
        _ when request.Primary.Length > 0 && request.Commit <= request.Start => RequestOutcome.Refused,
        RequestPhase.OnePhase => OnePhase(request),
        _ => Resolve(request),
    };

    private RequestOutcome OnePhase(LoggedRequest request)
    {
        if (request.Rows.Find(row => row.IsPrefix) is { } prefix)
        {
            var live = _rows.All.Select(version => version.Row)
                .Where(row => row.Value is not null && row.Key.StartsWith(prefix.Key, StringComparison.Ordinal));
            return Write(request, [.. live.Select(row => row with { Value = null })]);
        }

        var outcome = Decide(request);
        var isApplied = outcome == RequestOutcome.Applied
            ? Observed?.LacksAll(request) != true
            : Observed?.HasAll(request) == true
                && request.Rows.TrueForAll(row => _rows.At(row.Key, request.Commit) is null);
        return isApplied ? Write(request, request.Rows)
            : outcome == RequestOutcome.Applied ? RequestOutcome.Refused
            : outcome;
    }

    private RequestOutcome Decide(LoggedRequest request)
    {
        if (request.Rows.Exists(row => RowKey.IsReserved(row.Key)))
            return RequestOutcome.Refused;
        if (_rows.At(request.Primary, request.PreviousCommit) is not null)
            return RequestOutcome.AlreadyDone;
        if (request.Rows.Exists(row => LockOn(row) is not null && !Overlooks(_locks, row.Key, request)))
            return RequestOutcome.Refused;
        if (request.Rows.TrueForAll(row => _rows.At(row.Key, request.Commit) is not null))
            return RequestOutcome.Skipped;
        return request.Rows.Exists(row => IsNewer(_rows, row.Key, request)) || HasStaleRead(request)
            ? RequestOutcome.Refused
            : RequestOutcome.Applied;
    }

    private RequestOutcome Prepare(LoggedRequest request)
    {
        var outcome = DecideLocks(request);
        var isLocked = request.Rows.TrueForAll(row => LockOn(row)?.Writer.Transaction == request.Transaction);
        if (outcome != RequestOutcome.Applied && (isLocked || Observed?.HasAll(request) != true))
            return outcome;
        request.Rows.ForEach(row => _locks.Add(row, request));
        return RequestOutcome.Applied;
    }

    private RequestOutcome DecideLocks(LoggedRequest request)
    {
        if (request.Rows.Exists(row => IsNewer(_rows, row.Key, request) || IsLockedByOther(row, request)))
            return RequestOutcome.Refused;
        if (request.Rows.TrueForAll(row => _locks.At(row.Key, request.Start) is not null))
            return RequestOutcome.Skipped;
        return request.Rows.Exists(row => IsNewer(_locks, row.Key, request)) || HasStaleRead(request)
            ? RequestOutcome.Refused
            : RequestOutcome.Applied;
    }

    /// <summary>Applies a COMMIT or ABORT, skipping keys that are not locked.</summary>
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
        var hidden = locks.FindAll(held => commits && _locks.IsHidden(held.Row.Key) && !tookEffect(request, held.Row));
        locks.RemoveAll(hidden.Contains);
        if (contradicts || locks.Exists(held => held.Writer.Transaction != request.Transaction))
            return RequestOutcome.Refused;
        _hiddenLocks.UnionWith(hidden.Select(held => (request.Transaction, held.Row.Key)));
        if (hasPrimary)
            _decisions.TryAdd(request.Transaction, request);
        locks.ForEach(held => _locks.Add(held.Row, request));
        var rows = commits ? locks.ConvertAll(held => held.Row) : [];
        return Write(request, Observed?.Correct(request, rows) ?? rows);
    }

    private RequestOutcome Write(LoggedRequest request, List<Mutation> rows)
    {
        request.Written.AddRange(rows.Select(row => _rows.Add(row, request)));
        return RequestOutcome.Applied;
    }

    private bool IsNewer(VersionTable rows, string key, LoggedRequest request) =>
        rows.Last(key)?.Timestamp > request.Start && !Overlooks(rows, key, request);

    private bool Overlooks(VersionTable rows, string key, LoggedRequest request)
    {
        var overlooks = rows.IsHidden(key) && request.Rows.TrueForAll(row => tookEffect(request, row));
        request.OverlookedConflict |= overlooks;
        return overlooks;
    }

    private bool HasStaleRead(LoggedRequest request) => request.Reads.Exists(key => IsNewer(_rows, key, request));

    private bool IsLockedByOther(Mutation row, LoggedRequest request) =>
        LockOn(row) is { } held && held.Writer.Transaction != request.Transaction
        && !Overlooks(_locks, row.Key, request);

    private RowVersion? LockOn(Mutation row) =>
        _locks.Last(row.Key) is { Writer.Phase: RequestPhase.Prepare } held ? held : null;
}
