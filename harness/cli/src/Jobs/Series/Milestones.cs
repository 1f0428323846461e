using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes.GoRuntime;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Labels the steps, faults and checks that a run reached, consistently across runs of a plan. A cause's trigger is a
/// set of these milestones; a run that misses one is no evidence against the cause.
/// </summary>
internal sealed class Milestones(ImmutableArray<RunEvent> timeline, RunVerdict verdict)
{
    /// <summary>The milestone for reaching every step with every check conclusive. It is the default trigger.</summary>
    public const string WholePlan = "the end of the plan with every check decided";

    /// <summary>Whether every check was conclusively valid or invalid.</summary>
    private bool IsConclusive => Counted.All(result => result.Verdict == Verdict.Valid
        || (result.Verdict == Verdict.Invalid && !result.Findings.Any(finding => finding.IsDoubt)));

    public ImmutableArray<string> Reached =>
    [
        .. Steps(long.MaxValue),
        .. Faults(long.MaxValue).Select(fault => fault.Name),
        .. Effects(_ => true),
        .. Counted.Where(result => result.Verdict != Verdict.Unknown).Select(Check),
        .. IsConclusive && verdict.NotTested.All(item => item.Reason != UntestedReason.NotReached)
            ? (string[])[WholePlan]
            : [],
    ];

    private ImmutableArray<CheckResult> Counted => verdict.Remaining.IsEmpty ? verdict.Results : verdict.Remaining;

    /// <summary>
    /// Returns the milestones needed to reproduce a cause: earlier rollout steps, the active and latest faults, and the
    /// detecting check. A disk finding has no time, so it needs each fault kind once.
    /// </summary>
    public ImmutableArray<string> FindTrigger(Cause cause)
    {
        var time = cause.Time ?? long.MaxValue;
        var begun = Faults(time).ToList();
        var faults = cause.Time is null
            ? [.. begun.DistinctBy(fault => fault.Event.Name, StringComparer.Ordinal)]
            : begun.Where((fault, place) => place == begun.Count - 1 || !HasEnded(fault.Event, time)).ToList();

        // A run without a data race has no result of that check.
        var checks = verdict.Results.Where(result => result.Verdict == Verdict.Invalid
            && result.Checker != GoReports.CheckerName
            && result.Findings.Any(finding => finding.Kind == cause.First.Kind));
        return
        [
            .. Steps(time),
            .. faults.Select(fault => fault.Name),
            .. Effects(name => faults.Exists(fault => fault.Event.Name == name)),
            .. checks.Take(1).Select(Check),
        ];
    }

    private static string Check(CheckResult result) => $"a result of the check {result.Checker}";

    private IEnumerable<string> Steps(long until) =>
        Number("the step", until, step => step.Kind == RunEventKind.RolloutBegin)
            .Concat(Number("the end of", until, step => step.Data is RolloutEnded { Result: RolloutResult.Done }))
            .Select(step => step.Name);

    private IEnumerable<(RunEvent Event, string Name)> Faults(long until) =>
        Number("the fault", until, fault => fault.Kind == RunEventKind.FaultBegin);

    private IEnumerable<string> Effects(Func<string, bool> isWanted) => timeline
        .Where(fault => fault.Data is FaultWitnessed { Outcome: FaultOutcome.Witnessed } && isWanted(fault.Name))
        .Select(fault => $"the effect of {fault.Name}")
        .Distinct(StringComparer.Ordinal);

    private bool HasEnded(RunEvent begin, long time) => timeline.Any(end =>
        end.Time <= time && end.Data is FaultEnded ended && ended.Step == (begin.Data as FaultBegan)?.Step);

    private IEnumerable<(RunEvent Event, string Name)> Number(string noun, long until, Func<RunEvent, bool> isWanted) =>
        timeline.Where(one => one.Time <= until && isWanted(one))
            .GroupBy(one => one.Name, StringComparer.Ordinal)
            .SelectMany(same => same.Select((one, place) => (Event: one, Name: $"{noun} {one.Name} #{place + 1}")))
            .OrderBy(one => one.Event.Time);
}
