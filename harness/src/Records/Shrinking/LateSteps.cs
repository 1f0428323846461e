using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>Removes the plan steps that started after a failure appeared, and so cannot have caused it.</summary>
internal static class LateSteps
{
    /// <param name="shown">When the cause showed; null if that is unknown, which removes only what never began.</param>
    public static Plan Remove(Plan plan, ImmutableArray<RunEvent> timeline, TimeSpan? shown)
    {
        var before = timeline.Where(one => shown is not { } time || one.Time <= time.TotalNanoseconds).ToList();
        var faults = plan.Steps.OfType<FaultBeginStep>().Select(step => step.Id).ToHashSet(StringComparer.Ordinal);
        faults.ExceptWith(before.Select(one => one.Data).OfType<FaultBegan>().Select(fault => fault.Step));

        // Rollout steps run in order, though some may be dropped.
        var steps = plan.Steps.OfType<RolloutStep>()
            .Skip(before.Count(one => one.Kind == RunEventKind.RolloutBegin || one.Data is StepDropped))
            .Select(step => step.Id)
            .ToHashSet(StringComparer.Ordinal);
        return PlanCut.Without(PlanCut.WithoutFaults(plan, faults), step => steps.Contains(step.Id));
    }
}
