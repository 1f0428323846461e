using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>The commits in a run's Raft logs, indexed by the key under which the history records them.</summary>
internal sealed class CommitIndex
{
    private readonly RunEvidence _evidence;
    private readonly LoggedWrites _log;
    private readonly Dictionary<string, string> _tables = new(StringComparer.Ordinal);
    private readonly ILookup<string, LoggedCommit> _commits;
    private readonly Dictionary<LoggedRequest, ulong?> _overtakers = [];

    private CommitIndex(RunEvidence evidence)
    {
        (_evidence, _log) = (evidence, LogProofs.Read(evidence));
        foreach (var sent in evidence.Attempts.Select(attempt => attempt.Invocation).Where(one => one.Key is not null))
        {
            foreach (var step in (sent.Value.Items ?? []).Where(step => step.Items is [{ Text: "CreateTable" }, _, _]))
                _tables[$"{ServiceExchange.Parse(step, isAnswered: false).Request["TableName"]}"] = sent.Key!;
        }

        All = LoggedCommit.FindAll(Replay);
        _commits = All
            .SelectMany(commit => commit.Proposed.Select(KeyOf).Distinct(StringComparer.Ordinal), (commit, key) =>
                (commit, key))
            .ToLookup(one => one.key, one => one.commit, StringComparer.Ordinal);
        HasTables = Replay.Requests.Any(request =>
            request.Rows.Exists(row => RowName.Is(row.Key, RowFamily.Table)));
    }

    public LogReplay Replay => _log.Replay;

    /// <summary>Whether the node stores DynamoDB tables in the layout of <see cref="StoredItems"/>.</summary>
    public bool HasTables { get; }

    public List<LoggedCommit> All { get; }

    private ILookup<long?, LoggedCommit> BySender =>
        field ??= All.ToLookup(commit => SenderOf(commit)?.Invocation.Index);

    private ILookup<string?, HistorySpan> Refused => field ??= Replay.Requests
        .Where(request => request.Outcome == RequestOutcome.Refused)
        .SelectMany(request => request.Rows, (request, row) => (Key: (string?)KeyOf(row), Span: _log.SpanOf(request)))
        .ToLookup(one => one.Key, one => one.Span, StringComparer.Ordinal);

    public static CommitIndex Of(RunEvidence evidence) => evidence.GetOrCreate(() => new CommitIndex(evidence));

    /// <summary>
    /// Returns a key's commits, or null unless the logs contain all of them and a store confirms them.
    /// </summary>
    public List<LoggedCommit>? CommitsOf(string key)
    {
        var end = Replay.Gaps.Count == 0 ? long.MaxValue
            : Replay.Groups is [{ Id: null } only] ? _log.SpanOf(only.Requests[^1]).After
            : -1;
        var isWhole = Replay.Groups.Count > 0
            && !_log.OperationsOn(key)
                .Any(one => one.Invocation.Function != FunctionName.Read && one.Completion.Index > end);
        return isWhole && _commits[key].SelectMany(commit => commit.Entries)
            .All(one => Replay.GroupOf(one).IsConfirmed(one, out _))
            ? [.. _commits[key].Select(commit => commit.Keep(row => KeyOf(row) == key))]
            : null;
    }

    /// <summary>
    /// Returns the history interval in which a commit took its locks or was applied. No later read can miss it.
    /// </summary>
    public HistorySpan SpanOf(LoggedCommit commit) => new(
        commit.Checks.Min(entry => _log.SpanOf(entry).After), commit.Checks.Max(entry => _log.SpanOf(entry).Before));

    /// <summary>Returns the client operation that made a commit, or null if no new canary identifies it.</summary>
    public Attempt? SenderOf(LoggedCommit commit) =>
        commit.Entries.Select(_log.OperationOf).OfType<Attempt>().FirstOrDefault();

    public IEnumerable<LoggedCommit> CommitsBy(Attempt sender) => BySender[sender.Invocation.Index];

    public long TimeOf(long index) => _evidence.TimeOf(index);

    /// <summary>Whether a transaction can have held a lock on a row of these keys while a call ran.</summary>
    public bool MayBeLocked(Call call, Func<string, bool> isOwner) =>
        Replay.Groups.Count > 1 && Replay.Groups.Any(group =>
        group.Requests.Exists(prepare => prepare is { Phase: RequestPhase.Prepare, Outcome: RequestOutcome.Applied }
            && _log.SpanOf(prepare).After < call.CompleteIndex
            && prepare.Rows.Exists(row =>
                (group.Rules.UnlockerOf(prepare, row.Key) is not { } end || _log.SpanOf(end).Before > call.InvokeIndex)
                && isOwner(RowName.OwnerOf(row.Key)))));

    /// <summary>
    /// Checks whether a call's write may have failed internally: it overlaps a rejected write of its key, a fault, a
    /// rollout step, or another write's non-conflict failure.
    /// </summary>
    public bool MayHaveFailed(string? key, HistorySpan call)
    {
        var (begin, end) = (TimeOf(call.After), TimeOf(call.Before));
        return Refused[key].Any(span => span.After < call.Before && span.Before > call.After)
            || _evidence.Requests.Disturbances.Exists(cause => cause.Overlaps(begin, end, Disturbance.Grace))
            || Period.Steps(_evidence.Run.Timeline).Any(step => step.Covers(end, grace: end - begin))
            || _evidence.Requests.Entries.Any(one => one.Attempt is { HasFailed: true, Request.Writes: true }
                && one.Meaning is not (ErrorMeaning.Conflict or ErrorMeaning.Busy or ErrorMeaning.Answer)
                && one.Attempt.Completion.Index != call.Before && call.Overlaps(one.Attempt));
    }

    /// <summary>
    /// Checks whether a commit may have been applied after a reader took a snapshot that should have included it.
    /// </summary>
    /// <param name="reader">The commit that names the snapshot; null for a request that has no entry.</param>
    public bool MayLandBelow(LoggedCommit commit, LoggedCommit? reader)
    {
        var (entry, own) = (commit.Entries[0], reader?.Entries[0]);
        if (entry.Phase == RequestPhase.Commands || reader?.Snapshot >= reader?.Timestamp)
            return false;
        if (Replay.Groups.Count == 1)
            return entry.IsLate && (own is null || own.Order < entry.Order || Replay.LandedBelow(entry, own));
        if (!_overtakers.TryGetValue(entry, out var lowest))
            _overtakers[entry] = lowest = FindOvertaker(commit);
        return lowest <= (reader?.Snapshot ?? ulong.MaxValue);
    }

    /// <summary>
    /// Finds the lowest snapshot timestamp at which a reader could wrongly miss a commit that had not taken all its
    /// locks. Readers use the highest timestamp applied by any group.
    /// </summary>
    private ulong? FindOvertaker(LoggedCommit commit) => (
        from check in commit.Checks
        from raft in Replay.Groups
        from third in raft.Requests.Take(raft == Replay.GroupOf(check) ? check.Order : int.MaxValue)
            .Where(one => one.Commit >= commit.Timestamp && one.Outcome == RequestOutcome.Applied)
            .TakeWhile(one => _log.SpanOf(one).After < _log.SpanOf(check).Before)
        where third.Phase != RequestPhase.Prepare && !commit.Entries.Contains(third)
        select (ulong?)third.Commit).Min();

    /// <summary>Maps a row to its key in the history, which may be a table, a hash field or the whole bank.</summary>
    private string KeyOf(Mutation row)
    {
        if (RowName.Of(row) is { Family: RowFamily.HashField } name
            && _log.OperationsOn(name.Part).FirstOrDefault()?.Invocation.Function == FunctionName.Txn)
            return name.Part;
        var key = _tables.GetValueOrDefault(RowName.TableOf(row.Key) ?? "\0") ?? _log.KeyOf(RowName.OwnerOf(row.Key));
        return _log.OperationsOn(key).Any()
            ? key
            : _log.CanariesIn(row).Select(_log.WriterOf).FirstOrDefault()?.Invocation.Key ?? key;
    }
}
