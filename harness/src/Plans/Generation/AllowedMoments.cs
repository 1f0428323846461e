using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>Where in a random plan a fault may stand, given what the settings avoid and whether there is a rollout.</summary>
internal sealed class AllowedMoments(PlanSettings settings)
{
    /// <summary>Exceptions to the window of a single step are ignored, so that they change no seed's plan.</summary>
    private readonly List<AvoidedFault> _rules =
    [
        .. AvoidanceRules.Of(settings).Select(each => each.Rule)
            .Select(rule => rule.First == rule.Last ? rule with { Except = null } : rule),
    ];

    /// <summary>The rollout steps of the plan.</summary>
    public ImmutableArray<string> Steps { get; } = settings.Unencrypted ? [] : RolloutAction.InOrder;

    /// <summary>Whether there is any moment for a fault.</summary>
    public bool Allows(Fault fault) =>
        !(settings.Unencrypted && fault.NeedsEncryption)
        && fault.ObstacleWith(settings) is null
        && PlanCoverage.FindAvoidance(settings, fault) is null
        && Positions(fault.After).Any(stepsDone => AllowsAfter(fault, stepsDone));

    /// <summary>Whether an episode may stand between two steps, once so many of them are done.</summary>
    public bool AllowsAfter(Episode episode, int stepsDone) => episode.Parts.All(part => AllowsAfter(part.Fault, stepsDone));

    /// <summary>Whether an episode may overlap the step at this position.</summary>
    public bool AllowsDuring(Episode episode, int position) =>
        episode.Parts.All(part => !_rules.Exists(rule => rule.Selects(part.Fault) && rule.AppliesDuring(position)));

    /// <summary>
    /// The episode as it can be planned: one that is avoided at the end of the rollout is tied to the last step that it
    /// may follow. Null if it has no place.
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

    /// <summary>The numbers of completed steps at which a fault that must follow a step can stand.</summary>
    private IEnumerable<int> Positions(string? after)
    {
        var first = Math.Min(Steps.Length, after is null ? 1 : Steps.IndexOf(after) + 1);
        return Enumerable.Range(first, Steps.Length - first + 1);
    }
}
