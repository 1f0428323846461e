using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Accounts for periods in which the suite itself was stalled, which count neither for nor against the nodes.
/// </summary>
internal static class SuiteStalls
{
    public static IEnumerable<(long Begin, long End)> Find(RunRecord run) =>
        from entry in run.Timeline
        let stall = entry.Data as SuiteStalled
        where stall is not null
        select (entry.Time - (long)(stall.Seconds * 1e9), entry.Time);

    /// <summary>
    /// Returns the deadline <c>limit</c> nanoseconds after <c>begin</c>, extended by any stalls of the suite.
    /// </summary>
    public static long FindDeadline(RunRecord run, long begin, long limit) => Find(run).Aggregate(
        begin + limit,
        (end, stall) => stall.Begin < end ? end + Math.Max(0, stall.End - Math.Max(begin, stall.Begin)) : end);

    /// <summary>
    /// Runs a check, discounting the periods in which the suite itself stalled. If the check would otherwise have
    /// failed, the result is inconclusive.
    /// </summary>
    public static CheckResult Check(RunRecord run, Func<RunRecord, CheckResult> check)
    {
        var result = check(run);
        if (result.Verdict == Verdict.Invalid || !Find(run).Any())
            return result;
        var strict = check(run with { Timeline = run.Timeline.RemoveAll(entry => entry.Data is SuiteStalled) });
        if (strict.Violations.FirstOrDefault() is not { } first)
            return result;
        var message = "The suite itself stalled; use fewer jobs or a less busy machine. That may explain this: ";
        var doubt = new Finding(CoverageKinds.SuiteStalled, message + first.Message) { IsDoubt = true };
        return result with { Verdict = Verdict.Unknown, Findings = [doubt, .. result.Findings] };
    }
}
