using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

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

    /// <summary>Checks whether a run with these faults and Raft groups could meet what is avoided.</summary>
    public static bool Concerns(Avoidance avoidance, IReadOnlyList<Fault> faults, int groups) =>
        !(avoidance with { Faults = [], Workarounds = [], LeadersApart = false, AcrossGroups = false }).IsEmpty
        || (groups > 1 && (avoidance.LeadersApart || avoidance.AcrossGroups))
        || avoidance.Faults.Any(rule => faults.Any(rule.SelectsKind))
        || WorkaroundCatalogue.Create(avoidance).Any(workaround => workaround.IsNeededWith(faults));

    /// <inheritdoc cref="Concerns(Avoidance, IReadOnlyList{Fault}, int)"/>
    public static bool Concerns(Avoidance avoidance, Plan plan) => Concerns(
        avoidance, [.. plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault)], plan.Settings.GroupCount);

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

    /// <summary>
    /// Checks whether a rule's window would open while a fault is active. The step that opens it waits for the fault to
    /// heal, and the healing waits for that step, so such a fault must not be injected.
    /// </summary>
    /// <param name="taken">The number of the plan's rollout steps that have started.</param>
    /// <param name="hasOpened">Whether the window was open before. Only a repeat of its first step reopens it.</param>
    public static bool OpensBeforeHealing(
        Plan plan, FaultBeginStep fault, AvoidedFault rule, int taken, bool hasOpened) =>
        ListStepsBefore(plan, step => (step as FaultEndStep)?.Fault == fault.Id).Skip(taken)
            .Any(position => hasOpened ? position == rule.First : position >= rule.First);

    private static bool Removes(Plan plan, FaultBeginStep fault)
    {
        if (PlanCoverage.FindAvoidance(plan.Settings, fault.Fault) is not null)
            return true;

        // Where a fault with a time of its own falls depends on the speed of the rollout.
        var taken = ListStepsBefore(plan, step => step.Id == fault.Id);
        var reached = taken.Append(-1).Max();
        return fault.When.At is not { Ticks: > 0 } && AvoidanceRules.Of(plan.Settings).Select(each => each.Rule).Any(rule =>
            rule.Selects(fault.Fault) && (rule.AppliesAfter(reached + 1)
                || OpensBeforeHealing(plan, fault, rule, taken.Count, hasOpened: rule.First <= reached)));
    }

    /// <summary>Returns the positions of the rollout steps that must precede a step, in the plan's order.</summary>
    private static List<int> ListStepsBefore(Plan plan, Predicate<Step> isTarget)
    {
        var needed = new HashSet<string>(StringComparer.Ordinal);
        for (var index = plan.Steps.Length - 1; index >= 0; index--)
        {
            var step = plan.Steps[index];
            if (!needed.Contains(step.Id) && !isTarget(step))
                continue;
            if (step is RolloutStep)
            {
                var steps = plan.Steps.Take(index + 1).OfType<RolloutStep>();
                return [.. steps.Select(one => RolloutAction.Position(one.Action))];
            }

            needed.UnionWith(step.When.Awaited);
        }

        return [];
    }
}
