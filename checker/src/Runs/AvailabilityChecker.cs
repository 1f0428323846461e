using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks whether requests keep failing without a known cause, whatever their errors. It is inconclusive if more than a
/// few failures are unexplained, or if machine overload caused many.
/// </summary>
internal sealed class AvailabilityChecker(Func<Operation, ClientRequest> requestOf) : IChecker
{
    private const int MinQuietSeconds = 5;

    /// <summary>
    /// The thresholds at which legitimate refusals leave a workload too little to check: total refusals, and refusals
    /// per answered request.
    /// </summary>
    private const int ManyRefusals = 20, RefusalsPerAnswer = 4;

    public string Name => "availability";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var account = RequestAccount.Of(run, requestOf);
        var quiet = account.FindQuietTime();
        var attempts = account.Attempts.FindAll(quiet.Contains);
        ImmutableArray<Finding> found = [.. FindViolations(account)];
        if (found.IsEmpty)
            found = [.. FindInconclusive(account), .. FindMostlyRefused(account)];
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("attempts", attempts.Count)
            .Add("failures", attempts.Count(attempt => attempt.HasFailed))
            .Add("healthy-ms", quiet.Total / 1_000_000);
        var verdict = found.IsEmpty ? Verdict.Valid : found[0].IsDoubt ? Verdict.Unknown : Verdict.Invalid;
        return new CheckResult(Name, verdict, found, looked)
        {
            NotTested = [.. FindTooLittleQuiet(run, quiet)],
            Requests = account.Tabulate(),
        };
    }

    private static IEnumerable<Finding> FindViolations(RequestAccount account) =>
        from error in account.Ongoing
        from node in error.GroupBy(entry => entry.Attempt.Node, StringComparer.Ordinal)
        select Describe(RunKinds.Unavailable, [.. node], $"through {node.Key} failed for no known reason") with
        {
            Node = node.Key,
            Variant = error[0].Signature,
        };

    private static IEnumerable<Finding> FindInconclusive(RequestAccount account)
    {
        var lawful = account.Unexplained.FindAll(entry => entry.Meaning is not null);
        var slow = account.Entries.FindAll(entry => entry is { Reason: Reason.Unexplained, Attempt.HasFailed: false });
        var starved =
            account.Entries.FindAll(entry => entry is { Reason: Reason.StarvedMachine, Attempt.HasFailed: true });
        if (!Tolerance.AreIsolated(lawful, account))
            yield return Inconclusive(RunKinds.UnexplainedRequests, lawful, "failed for no known reason");
        if (Tolerance.AreMany(slow, account))
            yield return Inconclusive(RunKinds.UnexplainedRequests, slow, "took over a second for no known reason");
        if (Tolerance.AreMany(starved, account) || starved.Exists(entry => entry.IsBlocked))
            yield return Inconclusive(RunKinds.Starved, starved, $"failed on a starved machine ({starved[0].Detail})");
    }

    private static IEnumerable<Finding> FindMostlyRefused(RequestAccount account) =>
        from entry in account.Entries
        where entry is { Reason: Reason.Lawful, Meaning: ErrorMeaning.Conflict or ErrorMeaning.Busy }
            or { Reason: Reason.Lawful, Attempt.Completion.Failure: Failure.GivenUp }
        group entry by (entry.Attempt.Request.Workload, entry.Attempt.Request.Writes) into refused
        where refused.Skip(ManyRefusals - 1).Any()
        let answered = account.Attempts.Count(
            one => !one.HasFailed && (one.Request.Workload, one.Request.Writes) == refused.Key)
        where refused.Skip(answered * RefusalsPerAnswer).Any()
        let what = $"were refused, and only {answered} like them answered"
        select Inconclusive(CoverageKinds.MostlyRefused, [.. refused], what) with { Subject = refused.Key.Workload };

    private static Finding Inconclusive(FindingKind kind, List<AccountEntry> entries, string what) =>
        Describe(kind, entries, what) with { IsDoubt = true };

    private static Finding Describe(FindingKind kind, List<AccountEntry> entries, string what)
    {
        var (first, last) = (entries[0], entries[^1]);
        var message = $"{entries.Count} of the requests {what}, "
            + FormattableString.Invariant($"from {first.Time / 1e9:0.0} to {last.Time / 1e9:0.0} s; ")
            + $"first {first.Attempt.FailedStep ?? first.Attempt.Command}"
            + (first.Attempt.HasFailed ? $", with: {first.Error}" : "");
        return new Finding(kind, message) { Operations = [first.Attempt.Completion.Index] };
    }

    private static IEnumerable<Untested> FindTooLittleQuiet(RunRecord run, TimeIntervals quiet)
    {
        var end = run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.FinalReads)?.Time ?? long.MaxValue;
        (string Name, RunEvent? Event)[] moments =
        [
            ("a leader change",
                run.Timeline.FirstOrDefault(entry => entry.Data is RaftObserved { Change: RaftChange.LeaderElected })),
            ("the raft cutover",
                run.Timeline.FirstOrDefault(entry => entry is { Kind: RunEventKind.Phase, Name: Phase.Phase2 })),
        ];
        return
            from moment in moments
            where moment.Event is not null && quiet.Between(moment.Event.Time, end) < MinQuietSeconds * 1e9
            select new Untested(
                UntestedReason.NotApplicable,
                $"availability after {moment.Name}",
                $"clients had less than {MinQuietSeconds} s without a fault after it");
    }
}
