using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes.GoRuntime;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Names the steps, faults and checks that a run reached, so that runs of one plan can be compared. A passing run says
/// nothing about a bug unless it reached the bug's prerequisites.
/// </summary>
internal sealed class Milestones(ImmutableArray<RunEvent> timeline, RunVerdict verdict)
{
    /// <summary>
    /// The milestone of a run that reached every step and decided every check. By default, a run must reach it to count
    /// as a reproduction attempt.
    /// </summary>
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
    /// Returns what a run must reach to reproduce a failure: the preceding rollout steps, the active and latest faults,
    /// and the check that found it. If the failure's time is unknown, every injected fault kind is required.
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
