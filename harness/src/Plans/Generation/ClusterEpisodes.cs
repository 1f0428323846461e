using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>Adapts a random plan's episodes to multiple Raft groups and rolling upgrades.</summary>
internal static class ClusterEpisodes
{
    /// <summary>Retargets faults that disable the leader at the leader of a random Raft group.</summary>
    public static void AimAtGroups(List<Episode> episodes, PlanSettings settings, SeededRandom random)
    {
        for (var index = 0; settings.GroupCount > 1 && index < episodes.Count; index++)
        {
            if (episodes[index] is not { NotBefore: null, Parts: [{ Fault: { Targets: [FaultTarget.Leader], DisablesNodes: true } } part] })
                continue;
            var aimed = part.Fault with { Targets = [FaultTarget.LeaderOf(1 + random.Next(settings.GroupCount))] };
            episodes[index] = episodes[index] with { Parts = [part with { Fault = aimed }] };
        }
    }

    /// <summary>
    /// Upgrades the nodes one after the other, at random places among the faults, and rolls the first one back.
    /// </summary>
    /// <exception cref="PlanException">Known issues leave no moment for a restart.</exception>
    public static void AddUpgrades(
        List<Episode> episodes, PlanSettings settings, IEnumerable<Fault> allowed, SeededRandom random)
    {
        if (!settings.Upgrades)
            return;
        var upgrades = allowed.Where(fault => fault.UpgradesNode).ToList();
        if (upgrades is not [var upgrade, var rollback])
            throw new PlanException(
                "an upgrade restarts nodes, which the known issues avoid: leave out --upgrade-from or --known-issues.");
        var chance = new Chance(settings.Nodes, random.Fork());
        var steps = NodeIds.All(settings.Nodes).Select(node => upgrade with { Targets = [node] }).ToList();

        // Once every node is upgraded, the cluster may switch to formats that the previous build rejects.
        if (Math.Min(1 + random.Next(settings.Nodes), settings.Nodes - 1) is > 0 and var beforeLast)
            steps.Insert(beforeLast, rollback with { Targets = steps[0].Targets });
        var places = steps.Select(_ => random.Next(episodes.Count + 1)).Order().ToList();
        foreach (var (added, step) in steps.Index())
            episodes.Insert(places[added] + added, step.PlanEpisode(chance));
    }
}
