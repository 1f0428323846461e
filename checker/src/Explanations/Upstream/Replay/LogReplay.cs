using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// A replay of a run's Raft logs under elastickv's transaction rules, used to prove that a known bug caused a finding.
/// </summary>
/// <remarks>
/// <see cref="GroupLog"/> merges the captured logs, <see cref="TransactionRules"/> derives each request's outcome, and
/// <see cref="GroupReplay"/> confirms the result against the stores.
/// </remarks>
/// <param name="groups">The groups that have a log and a store.</param>
/// <param name="gaps">Messages about the parts that could not be replayed.</param>
internal sealed class LogReplay(IReadOnlyList<GroupReplay> groups, IReadOnlyList<string> gaps)
{
    private readonly ILookup<ulong, LoggedRequest> _byCommit = groups.SelectMany(group => group.Requests)
        .Where(request => request.Outcome == RequestOutcome.Applied && request.Phase != RequestPhase.Prepare)
        .ToLookup(request => request.Commit);

    private readonly ILookup<(string, ulong), LoggedRequest> _prepares = groups.SelectMany(group => group.Requests)
        .Where(request => request is { Phase: RequestPhase.Prepare, Outcome: not RequestOutcome.Refused })
        .ToLookup(request => request.Transaction);

    public IReadOnlyList<GroupReplay> Groups => groups;

    public IReadOnlyList<string> Gaps => gaps;

    public IEnumerable<LoggedRequest> Requests => groups.SelectMany(group => group.Requests);

    public static LogReplay Of(RunRecord run, CancellationToken cancellationToken)
    {
        var (replays, missing) = (new List<GroupReplay>(), new List<string>());
        foreach (var group in new RaftGroups(run).All)
        {
            using var keys = new DiskKeys(group.Run, group.IsDefault);
            var log = new GroupLog(group.Run, keys, cancellationToken);
            var where = group.Id is null ? "" : $" in {group.Name}";
            if (log.Gap is { } gap)
                missing.Add(gap + where);
            if (log.FirstUnknown is { } index)
                missing.Add($"log entry {index}{where} has an unknown format, so its rows are not replayed");
            if (log.Requests.Count == 0)
                continue;
            var leaders = log.FindLeaders(group.IsDefault ? run.Timeline : []);
            if (GroupStore.Read(group.Run, keys.Ring) is { Length: > 0 } stores)
                replays.Add(new GroupReplay(log.Requests, stores) { Id = group.Id, Leaders = leaders });
            else
                missing.Add($"no captured store can be read{where}");
        }

        return new LogReplay(replays, missing);
    }

    public GroupReplay GroupOf(LoggedRequest request) =>
        groups.First(group => group.Requests.ElementAtOrDefault(request.Order) == request);

    /// <summary>Formats a request's log index and Raft group for a message.</summary>
    public string Describe(LoggedRequest request) =>
        $"log entry {request.Index}{(GroupOf(request).Id is { } id ? $" of group {id}" : "")}";

    /// <summary>The applied requests of a transaction in all groups.</summary>
    public IEnumerable<LoggedRequest> PartsOf(LoggedRequest request) => request.Phase == RequestPhase.OnePhase
        ? [request]
        : _byCommit[CommitOf(request)?.Commit ?? 0].Where(part => part.Transaction == request.Transaction);

    /// <summary>
    /// Returns the log requests that checked a commit for conflicts: its PREPAREs, or the request itself if it has
    /// none.
    /// </summary>
    public IEnumerable<LoggedRequest> ChecksOf(LoggedRequest request) =>
        request.Phase == RequestPhase.Commit ? _prepares[request.Transaction].DefaultIfEmpty(request) : [request];

    /// <summary>The COMMIT of a two-phase transaction's primary key; null if it has none.</summary>
    public LoggedRequest? CommitOf(LoggedRequest request) => groups
        .Select(group => group.Rules.DecisionOf(request))
        .FirstOrDefault(decision => decision?.Phase == RequestPhase.Commit);

    /// <summary>
    /// Checks whether <c>reader</c> may have missed <c>late</c>, although its snapshot timestamp includes <c>late</c>.
    /// This requires that <c>late</c> was applied after the commit with that timestamp. Across Raft groups, this order
    /// is assumed.
    /// </summary>
    public bool LandedBelow(LoggedRequest late, LoggedRequest reader) =>
        late.Order < reader.Order
        && late.Commit <= reader.Start
        && reader.Start < reader.Commit
        && late.Phase != RequestPhase.Commands
        && _byCommit[reader.Start].Any(third =>
            (third.Transaction, third.Commit) != (late.Transaction, late.Commit)
            && (third.Order < late.Order || GroupOf(third) != GroupOf(late)));

    /// <summary>Returns the rows of a PREPARE that were never written, although its transaction committed.</summary>
    /// <param name="hidden">Whether to return the rows whose locks its COMMIT did not find, or all others.</param>
    public List<Mutation> DroppedRows(LoggedRequest prepare, bool hidden = false)
    {
        if (prepare is not { Phase: RequestPhase.Prepare, Outcome: not RequestOutcome.Refused }
            || CommitOf(prepare) is not { } commit)
            return [];
        var rules = GroupOf(prepare).Rules;
        return prepare.Rows.FindAll(row =>
            rules.WasLockHidden(prepare, row.Key) == hidden
            && (hidden || prepare.Outcome == RequestOutcome.Skipped
                || rules.UnlockerOf(prepare, row.Key)?.Phase == RequestPhase.Abort)
            && !rules.VersionsOf(row.Key)
                .Any(version => version.Timestamp == commit.Commit && version.Row.HasValue(row.Value)));
    }
}
