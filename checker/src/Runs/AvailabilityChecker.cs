using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Asks whether requests fail for too long or too often in healthy time, whatever their errors say. Timeouts count too.
/// </summary>
/// <param name="requestOf">Tells what an invocation sends.</param>
public sealed class AvailabilityChecker(Func<Operation, ClientRequest> requestOf) : IChecker
{
    private const long Second = 1_000_000_000;

    /// <summary>A streak is this many failures in a row that span this much healthy time.</summary>
    private const int StreakFailures = 10, StreakSeconds = 5;

    /// <summary>
    /// So many percent of so many attempts must fail, not counting the first seconds of a healthy stretch.
    /// </summary>
    private const int SharePercent = 80, ShareAttempts = 30, SettlingSeconds = 2;

    /// <summary>The final reads give a key up sooner than a streak would show.</summary>
    private const int FinalReadSeconds = 3;

    public string Name => "availability";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken) => SuiteStalls.Check(run, Check);

    private CheckResult Check(RunRecord run)
    {
        var all = Attempt.Pair(run.History, requestOf);
        var (healthy, leadership) = (new HealthyTime(run, all), new Leadership(run.Timeline));
        var attempts = all.FindAll(attempt => !attempt.HasFailed || (healthy.Contains(attempt) && IsOwed(attempt)));
        var finalReads = run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.FinalReads)?.Time;
        var outage = FindStreak("writes", attempts.Where(attempt => attempt.Request.Writes), healthy);
        ImmutableArray<Finding?> findings =
        [
            outage,
            .. from attempt in attempts
               where outage is null || !attempt.Request.Writes
               group attempt by (attempt.Node, attempt.Command) into route
               let what = $"{route.Key.Command} requests through {route.Key.Node}"
               select FindStreak(what, route, healthy) ?? FindShare(what, route, healthy),
            .. from attempt in attempts
               where attempt.Invocation.Time >= finalReads && !attempt.Request.Writes
               group attempt by attempt.Key into key
               where key.Key is not null && key.All(attempt => attempt.HasFailed)
               select FindStreak($"final reads of key {key.Key}", key, healthy, FinalReadSeconds),
        ];
        var found =
            findings.OfType<Finding>().DistinctBy(finding => (finding.Node, finding.Variant)).ToImmutableArray();
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("attempts", attempts.Count(attempt => healthy.Contains(attempt)))
            .Add("failures", attempts.Count(attempt => attempt.HasFailed))
            .Add("healthy-ms", healthy.Between(0, long.MaxValue) / 1_000_000);
        return new CheckResult(Name, found.IsEmpty ? Verdict.Valid : Verdict.Invalid, found, looked)
        {
            NotTested = [.. FindTooLittleQuiet(run, healthy, finalReads ?? long.MaxValue)],
        };

        // A drain is a loop in the client, which also fails for reasons of its own.
        bool IsOwed(Attempt attempt) => !run.ExcusedFailures.Contains(attempt.Completion.Index)
            && attempt.Invocation.Function != FunctionName.Drain
            && !(attempt.Request.NeedsLeader && leadership.MayFollow(attempt.Node, attempt.Invocation.Time));
    }

    private static Finding? FindStreak(
        string what, IEnumerable<Attempt> attempts, HealthyTime healthy, int seconds = StreakSeconds)
    {
        var streak = new List<Attempt>();
        foreach (var attempt in attempts)
        {
            if (attempt.HasFailed)
                streak.Add(attempt);
            else if (IsLong())
                break;
            else
                streak.Clear();
        }

        return IsLong()
            ? Describe(streak, $"{streak.Count} {what} in a row failed, over {Span() / 1e9:0.0} s without a fault")
            : null;

        long Span() => healthy.Between(streak[0].Completion.Time, streak[^1].Completion.Time);

        bool IsLong() => streak.Count >= StreakFailures && Span() >= seconds * Second;
    }

    private static Finding? FindShare(string what, IEnumerable<Attempt> attempts, HealthyTime healthy)
    {
        var settled = attempts.Where(attempt => healthy.Contains(attempt, SettlingSeconds * Second)).ToList();
        var failures = settled.FindAll(attempt => attempt.HasFailed);
        return settled.Count >= ShareAttempts && failures.Count * 100 >= settled.Count * SharePercent
            ? Describe(failures, $"{failures.Count} of {settled.Count} {what} failed while no fault was active")
            : null;
    }

    private static Finding Describe(List<Attempt> failures, FormattableString what)
    {
        var usual = failures
            .Take(ShareAttempts)
            .GroupBy(failure => ErrorSignature.Of(failure.Completion.Error!), StringComparer.Ordinal)
            .MaxBy(same => same.Count())!;
        var first = usual.First().Completion;
        return new Finding(MechanismCatalogue.Unavailable, $"{FormattableString.Invariant(what)}, with: {first.Error}")
        {
            Node = first.Node,
            Variant = usual.Key,
            Operations = [first.Index],
        };
    }

    private static IEnumerable<Untested> FindTooLittleQuiet(RunRecord run, HealthyTime healthy, long end)
    {
        (string Name, RunEvent? Event)[] moments =
        [
            ("a leader change",
                run.Timeline.FirstOrDefault(entry => entry.Data is RaftObserved { Change: RaftChange.LeaderElected })),
            ("the raft cutover",
                run.Timeline.FirstOrDefault(entry => entry is { Kind: RunEventKind.Phase, Name: Phase.Phase2 })),
        ];
        return
            from moment in moments
            where moment.Event is not null && healthy.Between(moment.Event.Time, end) < StreakSeconds * Second
            select new Untested(
                UntestedReason.NotApplicable,
                $"availability after {moment.Name}",
                $"clients had less than {StreakSeconds} s without a fault after it");
    }
}
