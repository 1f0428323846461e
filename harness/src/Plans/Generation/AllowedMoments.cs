using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Determines at which stages of the rollout a random plan may schedule each fault, given the known-issue exclusions.
/// </summary>
internal sealed class AllowedMoments(PlanSettings settings)
{
    /// <summary>
    /// The rules that exclude faults. <c>Except</c> is ignored in rules that span a single rollout step, so existing
    /// seeds keep their plans.
    /// </summary>
    private readonly List<AvoidedFault> _rules =
    [
        .. AvoidanceRules.Of(settings).Select(each => each.Rule)
            .Select(rule => rule.First == rule.Last ? rule with { Except = null } : rule),
    ];

    public ImmutableArray<string> Steps { get; } = settings.Unencrypted ? [] : RolloutAction.InOrder;

    /// <summary>Checks whether the fault can be scheduled anywhere in the plan.</summary>
    public bool Allows(Fault fault) =>
        !(settings.Unencrypted && fault.NeedsEncryption)
        && fault.ObstacleWith(settings) is null
        && PlanCoverage.FindAvoidance(settings, fault) is null
        && Positions(fault.After).Any(stepsDone => AllowsAfter(fault, stepsDone));

    /// <summary>Checks whether an episode may run once the given number of rollout steps have completed.</summary>
    public bool AllowsAfter(Episode episode, int stepsDone) => episode.Parts.All(part => AllowsAfter(part.Fault, stepsDone));

    /// <summary>Whether an episode may overlap the step at this position.</summary>
    public bool AllowsDuring(Episode episode, int position) =>
        episode.Parts.All(part => !_rules.Exists(rule => rule.Selects(part.Fault) && rule.AppliesDuring(position)));

    /// <summary>
    /// Schedules a fault episode at an allowed stage of the rollout, or returns null. If it may not run after the whole
    /// rollout, it follows the latest step that permits it.
    /// </summary>
    public Episode? Place(Episode episode)
    {
        if (episode.Behind is { } step)
            return AllowsAfter(episode, Steps.IndexOf(step) + 1) ? episode : null;
        if (AllowsAfter(episode, Steps.Length))
            return episode;
        var earliest = episode.Parts.Max(part => Positions(part.Fault.After).First());
        var last = Positions(null).LastOrDefault(stepsDone => stepsDone >= earliest && AllowsAfter(episode, stepsDone));
        return last == 0 ? null : episode with { Behind = Steps[last - 1] };
    }

    private bool AllowsAfter(Fault fault, int stepsDone) =>
        !_rules.Exists(rule => rule.Selects(fault) && rule.AppliesAfter(stepsDone));

    /// <summary>
    /// Returns the positions at which a fault may run if it must follow the step <c>after</c>. A position is the number
    /// of completed rollout steps.
    /// </summary>
    private IEnumerable<int> Positions(string? after)
    {
        var first = Math.Min(Steps.Length, after is null ? 1 : Steps.IndexOf(after) + 1);
        return Enumerable.Range(first, Steps.Length - first + 1);
    }
}
