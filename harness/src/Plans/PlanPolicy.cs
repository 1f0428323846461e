using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>The execution rules of a plan, derived from its scenario and settings.</summary>
internal sealed record PlanPolicy
{
    /// <summary>Whether each fault waits until the cluster can tolerate it alongside the active faults.</summary>
    public required bool BudgetsFaults { get; init; }

    /// <summary>Whether faults and key operations after the rollout are left out when the run falls behind.</summary>
    public required bool DropsLateSteps { get; init; }

    /// <summary>Whether fault durations are extended for builds that are slow to elect a leader.</summary>
    public required bool ScalesFaults { get; init; }

    /// <summary>Whether the run is inconclusive if any planned fault, step or trigger event is missed.</summary>
    public required bool RequiresEveryStep { get; init; }

    /// <summary>The faults whose effect must be observed at least once, because the user named them.</summary>
    public required ImmutableArray<string> RequiredFaults { get; init; }

    public static PlanPolicy Of(Plan plan) => new()
    {
        BudgetsFaults = plan.Settings.Overlap,
        DropsLateSteps = plan.Settings.Overlap,
        ScalesFaults = plan.Scenario is null,
        RequiresEveryStep = plan.Scenario is not null,
        RequiredFaults = plan.Settings.EveryPhase ? plan.Settings.NamedFaults : plan.Settings.Faults,
    };
}
