using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>Predicts from a scenario's step order which faults will be skipped because of known issues.</summary>
internal static class AvoidanceForecast
{
    /// <summary>
    /// Lists a scenario's faults that known issues exclude. Empty for random plans, which are generated around them.
    /// </summary>
    public static IEnumerable<(string Fault, string Issue)> Find(Plan plan) =>
        from step in plan.Steps.OfType<FaultBeginStep>()
        where plan.Scenario is not null
        from avoidance in plan.Settings.Avoid
        where Removes(plan with { Settings = plan.Settings with { Avoid = [avoidance] } }, step)
        select (step.Fault.Name, avoidance.Issue);

    /// <summary>Formats a warning about faults excluded by known issues. Returns null if there are none.</summary>
    public static string? Describe(IEnumerable<(string Fault, string Issue)> removed)
    {
        var known = removed.Where(one => one.Issue.Length > 0).ToList();
        var issues = string.Join(',', known.Select(one => one.Issue).Distinct(StringComparer.Ordinal));
        var faults = string.Join(", ", known.Select(one => one.Fault).Distinct(StringComparer.Ordinal));
        return known.Count == 0
            ? null
            : $"known issues remove {faults} from this scenario; to run all of it, add --drop-known {issues}";
    }

    /// <summary>Returns the position of the last rollout step that must precede a fault's healing, or -1.</summary>
    public static int LastStepBeforeHealing(Plan plan, FaultBeginStep fault) =>
        LastStepBefore(plan, step => (step as FaultEndStep)?.Fault == fault.Id);

    private static bool Removes(Plan plan, FaultBeginStep fault)
    {
        if (PlanCoverage.FindAvoidance(plan.Settings, fault.Fault) is not null)
            return true;

        // Where a fault with a time of its own falls depends on the speed of the rollout.
        var reached = LastStepBefore(plan, step => step.Id == fault.Id);
        return fault.When.At is not { Ticks: > 0 } && AvoidanceRules.Of(plan.Settings).Select(each => each.Rule).Any(rule =>
            rule.Selects(fault.Fault)
            && (rule.First <= reached ? reached < rule.Last : LastStepBeforeHealing(plan, fault) >= rule.First));
    }

    private static int LastStepBefore(Plan plan, Predicate<Step> isTarget)
    {
        var needed = new HashSet<string>(StringComparer.Ordinal);
        for (var index = plan.Steps.Length - 1; index >= 0; index--)
        {
            var step = plan.Steps[index];
            if (!needed.Contains(step.Id) && !isTarget(step))
                continue;
            if (step is RolloutStep rollout)
                return RolloutAction.Position(rollout.Action);
            needed.UnionWith(step.When.Awaited);
        }

        return -1;
    }
}
