using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>The reason for each failed or slow request of a run. Every check of availability reads it.</summary>
internal sealed class RequestAccount
{
    /// <summary>The latency from which a successful request counts as slow, in nanoseconds.</summary>
    private const long SlowTime = 1_000_000_000;

    private RequestAccount(RunRecord run, Func<Operation, ClientRequest> requestOf)
    {
        Attempts = Attempt.Pair(run.History, requestOf);
        Traffic = new Traffic(Attempts);
        Disturbances = Requests.Disturbances.Find(run, Attempts);
        var reasons = new ReasonFinder(run, Traffic, Disturbances, new Rejections(run, Attempts));
        var troubled = Attempts.FindAll(one => one.HasFailed || one.Latency >= SlowTime);
        Entries = Blockages.Mark(troubled.ConvertAll(reasons.Explain), this, run);
        Unexplained = Entries.FindAll(entry => entry is { Reason: Reason.Unexplained, Attempt.HasFailed: true });
        if (!Tolerance.AreMany(Unexplained.FindAll(entry => entry.WaitedForCpu), this))
            Unexplained.RemoveAll(entry => entry is { WaitedForCpu: true, IsBlocked: false });
        var blockedWith = Unexplained.Where(entry => entry.IsBlocked)
            .GroupBy(entry => entry.Signature, StringComparer.Ordinal).MaxBy(same => same.Count())?.Key;
        // With several groups, the text "internal error" can stand for a lock.
        var hasGroups = run.Timeline.Any(entry => entry.Data is GroupLeaderSeen);
        Ongoing =
        [
            .. Unexplained.GroupBy(entry => entry.Signature, (_, same) => same.ToList(), StringComparer.Ordinal)
                .Where(same => same[0].Signature == blockedWith || Tolerance.ArePersistent(same, this) || PersistsWithKnownIssues(same)
                    || (!hasGroups && RecursWhileHealthy(same))),
        ];

        // An unlisted error may have other words each time.
        var varied = Unexplained.FindAll(entry => entry.IsUnlisted);
        if (!Ongoing.Exists(same => same[0].IsUnlisted) && Tolerance.ArePersistent(varied, this))
            Ongoing.Add(varied);
    }

    /// <summary>All requests, in completion order.</summary>
    public List<Attempt> Attempts { get; }

    public Traffic Traffic { get; }

    public List<Disturbance> Disturbances { get; }

    public List<AccountEntry> Entries { get; }

    /// <summary>
    /// The failures with no known cause. Timeouts while the nodes saturated the CPUs are excluded if they are few.
    /// </summary>
    public List<AccountEntry> Unexplained { get; }

    /// <summary>The unexplained failures that persist or recur, grouped by error signature.</summary>
    public List<List<AccountEntry>> Ongoing { get; }

    /// <param name="requestOf">Describes requests if the run does not.</param>
    public static RequestAccount Of(RunRecord run, Func<Operation, ClientRequest> requestOf) =>
        run.RequestOf is { } own
            ? Derived.From(run.History, run, () => new RequestAccount(run, own))
            : new RequestAccount(run, requestOf);

    /// <summary>
    /// Returns the intervals in which clients sent requests and no fault or election affected any node.
    /// </summary>
    public TimeIntervals FindQuietTime()
    {
        var gaps = Disturbances.ConvertAll(cause => (cause.Begin, cause.End));
        var busyUntil = 0L;
        foreach (var attempt in Attempts.OrderBy(attempt => attempt.Invocation.Time))
        {
            if (attempt.Invocation.Time - busyUntil > SlowTime)
                gaps.Add((busyUntil, attempt.Invocation.Time));
            busyUntil = Math.Max(busyUntil, attempt.Completion.Time);
        }

        return new TimeIntervals([.. gaps, (busyUntil, long.MaxValue)]);
    }

    public ImmutableArray<RequestCount> Tabulate() =>
    [
        .. from entry in Entries
           group entry by (entry.Reason, entry.Detail) into row
           let errors = row.Where(entry => entry.Attempt.HasFailed).Select(entry => entry.Error).ToList()
           orderby row.Key.Reason, errors.Count descending
           select new RequestCount(
               JsonNamingPolicy.KebabCaseLower.ConvertName(row.Key.Reason.ToString()),
               row.Key.Detail,
               errors.Count,
               row.Count() - errors.Count,
               errors.GroupBy(error => error, StringComparer.Ordinal).MaxBy(same => same.Count())?.Key),
    ];

    /// <summary>
    /// Checks whether an unexplained error is persistent once its occurrences blamed on known issues are counted too.
    /// Otherwise explaining some would hide the rest. Requires at least three unexplained bursts.
    /// </summary>
    private bool PersistsWithKnownIssues(List<AccountEntry> same) =>
        same[0].Meaning is ErrorMeaning.NotReady or ErrorMeaning.Unavailable && Tolerance.CountBursts(same) > 2
        && Tolerance.ArePersistent(
            [.. Entries.Where(one => one.NeedsIssue && one.Signature == same[0].Signature).Concat(same)
                .OrderBy(one => one.Time)],
            this);

    /// <summary>
    /// Checks whether an "unavailable" error recurs on a healthy cluster. To rule out an unnoticed outage, the error
    /// must arrive quickly, between successful writes in the same second, with no other cluster errors.
    /// </summary>
    private bool RecursWhileHealthy(List<AccountEntry> same) =>
        same[0] is { Meaning: ErrorMeaning.Unavailable, IsUnlisted: false }
        && Tolerance.CountBursts(same.Where(IsAmidSuccesses)) > 1;

    private bool IsAmidSuccesses(AccountEntry entry)
    {
        var (begin, end) = (entry.Time - (SlowTime / 2), entry.Time + (SlowTime / 2));
        var stored = Traffic.Between(begin, end).Where(other => other.HasStored).ToList();
        return entry.Attempt.Invocation.Time > begin
            && stored.Exists(other => other.Completion.Time < entry.Time)
            && stored.Exists(other => other.Invocation.Time > entry.Time)
            && !Entries.Exists(other => other.Time >= begin && other.Time <= end
                && other.Meaning is not (ErrorMeaning.Unavailable or ErrorMeaning.Conflict or ErrorMeaning.Answer));
    }
}
