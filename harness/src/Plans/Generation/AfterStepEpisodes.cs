using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Plans the faults that directly follow each rollout step (see <see cref="Fault.PlanBehindStep"/>). If time is short,
/// prefers the last step of each phase, latest phase first.
/// </summary>
internal static class AfterStepEpisodes
{
    /// <summary>
    /// The rollout steps that are followed by faults, in priority order. Steps before the bootstrap cannot corrupt
    /// anything.
    /// </summary>
    public static ImmutableArray<string> Steps { get; } =
        [RolloutAction.RotateRaft, RolloutAction.RotateStorage, RolloutAction.Bootstrap, RolloutAction.EnableRaftEnvelope, RolloutAction.EnableStorageEnvelope];

    /// <summary>Plans follow-up episodes for as many rollout steps as fit in the time.</summary>
    public static List<Episode> Plan(ImmutableArray<Fault> faults, Chance chance, TimeSpan time, PlanSettings settings)
    {
        var moments = new AllowedMoments(settings);
        var planned = new List<Episode>();
        foreach (var step in Steps.Where(moments.Steps.Contains))
        {
            List<Episode> more =
            [
                .. faults.Where(fault => CanFollow(fault, step))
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

    private static bool CanFollow(Fault fault, string step) => fault.After is null || RolloutAction.InOrder.IndexOf(fault.After) <= RolloutAction.InOrder.IndexOf(step);
}
