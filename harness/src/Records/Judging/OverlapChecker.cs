using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>
/// Checks that steps planned to overlap actually did. Other checkers report steps that never ran. Never returns
/// <see cref="Verdict.Invalid"/>.
/// </summary>
internal sealed class OverlapChecker(Plan plan) : IChecker
{
    public string Name => "overlaps";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var pairs = (
            from step in plan.Steps
            join other in plan.Steps on step.When.During equals other.Id
            let late = FindSpan(step, run).Start - FindSpan(other, run).End
            where late is not null
            select (Name: $"{step.Id} during {other.Id}", Late: late.Value)).ToList();
        ImmutableArray<Finding> missed =
        [
            .. pairs.Where(pair => pair.Late >= 0).Select(pair => new Finding(
                CoverageKinds.OverlapMissed, string.Create(
                CultureInfo.InvariantCulture,
                $"The scenario asks for {pair.Name}, but it began {pair.Late / 1e6:0} ms too late: "
                + $"shorten its delay, or run the scenario again."))
            {
                IsDoubt = true,
            }),
        ];
        var witnessed = pairs.ToImmutableSortedDictionary(
            pair => pair.Name, pair => pair.Late < 0 ? 1L : 0, StringComparer.Ordinal);
        return new CheckResult(Name, missed.IsEmpty ? Verdict.Valid : Verdict.Unknown, missed, witnessed);
    }

    private (long? Start, long? End) FindSpan(Step step, RunRecord run)
    {
        if (step is ActionStep)
        {
            return (
                run.Timeline.FirstOrDefault(entry => entry.Data is ActionBegan && entry.Name == step.Id)?.Time,
                run.Timeline.FirstOrDefault(entry => entry.Data is ActionEnded && entry.Name == step.Id)?.Time);
        }

        if (step is not RolloutStep { Action: var action })
        {
            var fault = (step as FaultEndStep)?.Fault ?? step.Id;
            return (
                run.Timeline.FirstOrDefault(entry => (entry.Data as FaultBegan)?.Step == step.Id)?.Time,
                run.Timeline.FirstOrDefault(entry => (entry.Data as FaultEnded)?.Step == fault)?.Time);
        }

        // Events name the action, which a plan may repeat.
        var turn = plan.Steps.OfType<RolloutStep>().TakeWhile(one => one.Id != step.Id)
            .Count(one => one.Action == action);
        return (Find(RunEventKind.RolloutBegin), Find(RunEventKind.RolloutEnd));

        long? Find(string kind) =>
            run.Timeline.Where(entry => entry.Kind == kind && entry.Name == action).ElementAtOrDefault(turn)?.Time;
    }
}
