using System.Collections.Immutable;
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

    /// <summary>
    /// So many percent of so many attempts must fail, not counting the first seconds of a healthy stretch.
    /// </summary>
    private const int SharePercent = 80, ShareAttempts = 30, SettlingSeconds = 2;

    /// <summary>The final reads give a key up sooner than a streak would show.</summary>
    private const int FinalReadSeconds = 3;

    /// <summary>The liveness probe sends one write at a time, so it sees few timeouts.</summary>
    private const int ProbeFailures = 2;

    /// <summary>
    /// A busy machine can cost a leader. Such elections may take so many seconds in all, or so many percent of the
    /// time without faults. Beyond that the check is inconclusive, and beyond the second share it fails.
    /// </summary>
    private const int LeaderlessSeconds = 10, DoubtfulPercent = 10, LeaderlessPercent = 50;

    public string Name => "availability";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken) => SuiteStalls.Check(run, Check);

    private CheckResult Check(RunRecord run)
    {
        var all = Attempt.Pair(run.History, requestOf);
        var (health, leadership) = (new HealthyTime(run, all), new Leadership(run.Timeline));
        var healthy = health.Whole;
        var owed = all.FindAll(attempt => !attempt.HasFailed || IsOwed(attempt));
        var attempts = owed.FindAll(attempt => !attempt.HasFailed || healthy.Contains(attempt));
        var finalReads = run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.FinalReads)?.Time;

        // The later rules would report the same outage again, so they apply only if the earlier ones find none.
        var found = Collect(CheckWhole(new Streaks(run, healthy), attempts, finalReads));
        if (found.IsEmpty)
            found = Collect([.. CheckMajority(run, health, owed), .. CheckProbe(run, healthy, attempts, finalReads)]);
        if (found.IsEmpty)
            found = Collect([CheckElections(health, owed)]);
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("attempts", attempts.Count(attempt => healthy.Contains(attempt)))
            .Add("failures", attempts.Count(attempt => attempt.HasFailed))
            .Add("healthy-ms", healthy.Total / 1_000_000);
        var verdict = found.IsEmpty ? Verdict.Valid : found[0].IsDoubt ? Verdict.Unknown : Verdict.Invalid;
        return new CheckResult(Name, verdict, found, looked)
        {
            NotTested = [.. FindTooLittleQuiet(run, healthy, finalReads ?? long.MaxValue)],
        };

        // A drain is a loop in the client, which also fails for reasons of its own.
        bool IsOwed(Attempt attempt) => !run.ExcusedFailures.Contains(attempt.Completion.Index)
            && !health.IsCutOff(attempt)
            && attempt.Invocation.Function != FunctionName.Drain
            && !(attempt.Request.NeedsLeader && leadership.MayFollow(attempt.Node, attempt.Invocation.Time));
    }

    private static ImmutableArray<Finding> Collect(IEnumerable<Finding?> findings) =>
        [.. findings.OfType<Finding>().DistinctBy(finding => (finding.Node, finding.Variant))];

    private static List<Finding?> CheckWhole(Streaks streaks, List<Attempt> attempts, long? finalReads)
    {
        var outage = FindStreak("writes", attempts.Where(attempt => attempt.Request.Writes), streaks);
        return
        [
            outage,
            .. from attempt in attempts
               where outage is null || !attempt.Request.Writes
               group attempt by (attempt.Node, attempt.Command) into route
               let what = $"{route.Key.Command} requests through {route.Key.Node}"
               select FindStreak(what, route, streaks) ?? FindShare(what, route, streaks.Owed),
            .. from attempt in attempts
               where attempt.Invocation.Time >= finalReads && !attempt.Request.Writes
               group attempt by attempt.Key into key
               where key.Key is not null && key.All(attempt => attempt.HasFailed)
               select FindStreak($"final reads of key {key.Key}", key, streaks with { Seconds = FinalReadSeconds }),
        ];
    }

    private static IEnumerable<Finding?> CheckMajority(RunRecord run, HealthyTime health, List<Attempt> attempts)
    {
        const string When = "in which a majority was connected";

        // A bare majority is as slow as its slowest member.
        var streaks = new Streaks(run, health.FindMajority()) { TimeoutFactor = 2 };
        return attempts.Where(attempt => !attempt.Request.Writes)
            .GroupBy(attempt => attempt.Node, StringComparer.Ordinal)
            .Select(reads => FindStreak($"reads through {reads.Key}", reads, streaks, When))
            .Prepend(FindStreak("writes", attempts.Where(attempt => attempt.Request.Writes), streaks, When));
    }

    /// <summary>
    /// A node that takes the probe's write of a fresh key is live, but still owes the workload's write.
    /// </summary>
    private static IEnumerable<Finding?> CheckProbe(RunRecord run, Stretches healthy, List<Attempt> attempts, long? end)
    {
        var healed = run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.Healed)?.Time;
        var streaks = new Streaks(run, healthy) { Failures = ProbeFailures };
        return
            from attempt in attempts
            where attempt.Request.Writes && attempt.Invocation.Time >= healed && attempt.Invocation.Time < end
            group attempt by attempt.Node into node
            select FindStreak($"writes of used keys through {node.Key}", node.SkipWhile(write => !write.IsOk), streaks);
    }

    private static Finding? CheckElections(HealthyTime health, List<Attempt> attempts)
    {
        var (total, lost) = (health.Undisturbed.Total, health.Undisturbed.Total - health.Whole.Total);
        var failures = attempts.FindAll(attempt =>
            attempt.HasFailed && health.Undisturbed.Contains(attempt) && health.IsElection(attempt.Completion.Time));
        if (failures.Count < Streaks.UsualFailures || lost < LeaderlessSeconds * Second
            || lost * 100 < total * DoubtfulPercent)
            return null;
        var finding = Describe(
            failures,
            $"the cluster had no leader for {lost / 1e9:0.0} of {total / 1e9:0.0} s without a fault; requests failed");
        return finding with { IsDoubt = lost * 100 < total * LeaderlessPercent };
    }

    private static Finding? FindStreak(
        string what, IEnumerable<Attempt> attempts, Streaks streaks, string when = "without a fault") =>
        streaks.Find(attempts) is { } streak
            ? Describe(streak, $"{streak.Count} {what} in a row failed, over {streaks.SecondsOf(streak):0.0} s {when}")
            : null;

    private static Finding? FindShare(string what, IEnumerable<Attempt> attempts, Stretches healthy)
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
        return new Finding(RunKinds.Unavailable, $"{FormattableString.Invariant(what)}, with: {first.Error}")
        {
            Node = first.Node,
            Variant = usual.Key,
            Operations = [first.Index],
        };
    }

    private static IEnumerable<Untested> FindTooLittleQuiet(RunRecord run, Stretches healthy, long end)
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
            where moment.Event is not null && healthy.Between(moment.Event.Time, end) < Streaks.UsualSeconds * Second
            select new Untested(
                UntestedReason.NotApplicable,
                $"availability after {moment.Name}",
                $"clients had less than {Streaks.UsualSeconds} s without a fault after it");
    }
}
