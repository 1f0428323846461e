using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>Randomizes a swarm plan's cluster: its size, Raft groups, key service and sync mode.</summary>
internal static class ClusterShape
{
    private const int FiveNodesOneIn = 8, GroupsOneIn = 5, ServiceOneIn = 8, ModeOneIn = 4;

    /// <summary>
    /// Chooses a random cluster configuration. Keeps the groups, key service and variables that the user or a known
    /// issue has set.
    /// </summary>
    public static PlanSettings Draw(PlanSettings given, SwarmOffer offer, SeededRandom random)
    {
        var drawn = given with { Nodes = random.Next(FiveNodesOneIn) == 0 ? 5 : 3 };
        if (random.Next(GroupsOneIn) == 0 && drawn is { Groups: null, KeepsOneGroup: false, Nodes: 3 })
            drawn = drawn with { Groups = 2 + random.Next(2) };

        // The previous build was not asked whether it takes a key service.
        var service = random.Fork();
        if (service.Next(ServiceOneIn) == 0 && !offer.KeyServices.IsEmpty
            && given is { KekService: null, Unencrypted: false, Upgrades: false })
        {
            drawn = drawn with { KekService = service.Pick(offer.KeyServices) };
        }

        // Skipping a number keeps the plan that each seed has always had.
        _ = random.Next(ModeOneIn);
        return random.Next(ModeOneIn) == 0 && !given.Workarounds.Any(workaround => workaround.NeedsSyncedStore)
            ? SetMode(drawn, Variables.SyncMode, "nosync")
            : drawn;
    }

    private static PlanSettings SetMode(PlanSettings settings, string variable, string value) =>
        settings.Tuning.ExtraVariables.ContainsKey(variable)
            ? settings
            : settings with { NodeEnv = settings.NodeEnv.Add(variable, value) };
}
