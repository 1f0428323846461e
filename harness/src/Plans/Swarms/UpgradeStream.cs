using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>Schedules a swarm plan's rolling upgrade, including a rollback of the first node.</summary>
internal static class UpgradeStream
{
    /// <returns>Its last step, if it has one.</returns>
    /// <exception cref="PlanException">Known issues leave no moment for a restart.</exception>
    public static ImmutableArray<string> Write(Draft draft, SwarmOffer offer)
    {
        var episodes = new List<Episode>();
        ClusterEpisodes.AddUpgrades(episodes, draft.Settings, offer.Builds.Where(draft.Moments.Allows), draft.Random);
        ImmutableArray<string> last = [];
        foreach (var (index, episode) in episodes.Index())
        {
            var at = PlanBuilder.Round(draft.End * (index + 1) / (episodes.Count + 2));
            last = [draft.AddFault(at, episode, new Trigger { At = at, After = last }).EndId];
        }

        return last;
    }
}
