using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>Which phase each step of the rollout leads to, and the number that a phase has in canaries.</summary>
public static class RolloutPhase
{
    /// <summary>By number; the number of a phase is also that of the step that leads to it.</summary>
    public static ImmutableArray<string> InOrder { get; } =
        [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1, Phase.RotatedStorage, Phase.Phase2, Phase.RotatedRaft];

    /// <summary>
    /// The phase that <paramref name="action"/>, one of <see cref="RolloutAction"/>, leads to if every step before it
    /// was taken too; null for none.
    /// </summary>
    public static string? Of(string action) => RolloutAction.InOrder.IndexOf(action) switch
    {
        >= 0 and var number => InOrder[number],
        _ => action == RolloutAction.RetireRaft ? Phase.Rewritten : null,
    };
}
