using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>
/// Maps rollout steps to the phases that they start, and defines the phase numbers embedded in canary values.
/// </summary>
internal static class RolloutPhase
{
    /// <summary>The phases in order. Each has the same index as the rollout step that starts it.</summary>
    public static ImmutableArray<string> InOrder { get; } =
        [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1, Phase.RotatedStorage, Phase.Phase2, Phase.RotatedRaft];

    /// <summary>
    /// Returns the phase that the <see cref="RolloutAction"/> <paramref name="action"/> starts, assuming that all
    /// earlier steps ran. Returns null if it starts no phase.
    /// </summary>
    public static string? Of(string action) => RolloutAction.InOrder.IndexOf(action) switch
    {
        >= 0 and var number => InOrder[number],
        _ => action == RolloutAction.RetireRaft ? Phase.Rewritten : null,
    };
}
