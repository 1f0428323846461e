using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>How a plan is carried out. Stored plans imply it by their scenario and settings.</summary>
internal sealed record PlanPolicy
{
    /// <summary>Whether each fault waits until the cluster can take it beside the active ones.</summary>
    public required bool BudgetsFaults { get; init; }

    /// <summary>Whether faults and key operations after the rollout are left out when the run falls behind.</summary>
    public required bool DropsLateSteps { get; init; }

    /// <summary>Whether faults last longer on a node with slow elections.</summary>
    public required bool ScalesFaults { get; init; }

    /// <summary>Whether the run is inconclusive if it misses any fault, step or moment.</summary>
    public required bool RequiresEveryStep { get; init; }

    /// <summary>The faults that must be witnessed at least once, because the user named them.</summary>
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
