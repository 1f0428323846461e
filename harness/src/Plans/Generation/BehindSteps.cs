using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// What a plan has behind a step of the rollout and before the next one, and not only somewhere: the faults that say so by <see cref="Fault.PlanBehindStep"/>, once each. Where there is no time
/// for that behind every step, there is for the last step of each phase, or at least of the last phases.
/// </summary>
internal static class BehindSteps
{
    /// <summary>From the one that matters most. Before the bootstrap there is nothing that a step could have spoilt.</summary>
    public static ImmutableArray<string> Steps { get; } =
        [RolloutAction.RotateRaft, RolloutAction.RotateStorage, RolloutAction.Bootstrap, RolloutAction.EnableRaftEnvelope, RolloutAction.EnableStorageEnvelope];

    /// <summary>The episodes for as many steps as there is time for.</summary>
    public static List<Episode> Plan(ImmutableArray<Fault> faults, Chance chance, TimeSpan time, PlanSettings settings)
    {
        var moments = new AllowedMoments(settings);
        var planned = new List<Episode>();
        foreach (var step in Steps.Where(moments.Steps.Contains))
        {
            List<Episode> more =
            [
                .. faults.Where(fault => MakesSenseBehind(fault, step))
                    .Select(fault => fault.PlanBehindStep(chance)).OfType<Episode>()
                    .Select(episode => AddDelays(episode, settings))
                    .Select(episode => moments.Place(episode with { Behind = step })).OfType<Episode>(),
            ];
            if (EpisodeSelection.Cost(planned.Concat(more)) > time)
                break;
            planned.AddRange(more);
        }

        return planned;
    }

    private static Episode AddDelays(Episode episode, PlanSettings settings) => episode with
    {
        Aftermath = settings.Workarounds.Aggregate(
            episode.Aftermath, (sum, workaround) => sum + workaround.EstimateDelay(episode.Parts[0].Fault)),
    };

    private static bool MakesSenseBehind(Fault fault, string step) => fault.After is null || RolloutAction.InOrder.IndexOf(fault.After) <= RolloutAction.InOrder.IndexOf(step);
}
