using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Situations;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Chooses the swarm plans of a night. The choice is the same on every shard.</summary>
/// <param name="Seed">The seed of the night.</param>
/// <param name="Reached">How often earlier nights reached each situation; null to take the plans as they come.</param>
internal sealed record SwarmChoice(ulong Seed, IReadOnlyDictionary<Situation, int>? Reached)
{
    /// <summary>Each run is the best of so many plans. With many more, only the densest plans would be left.</summary>
    private const int Candidates = 32;

    /// <summary>More runs than any night has time for.</summary>
    private const int MaxRuns = 5_000;

    /// <summary>The seed of the first swarm plan of a night. Those of earlier nights are smaller.</summary>
    public static ulong FirstSeed(ulong night) => unchecked(night * 10_000);

    /// <param name="planner">Makes the plans.</param>
    /// <param name="total">The time of all machines together.</param>
    /// <param name="longest">The time of one machine.</param>
    public List<CampaignRun> Choose(CampaignPlanner planner, TimeSpan total, TimeSpan longest)
    {
        var guidance = Reached is null ? null : new Guidance(Reached)
        {
            CommandPairs = WorkloadCatalogue.All
                .ToDictionary(kind => kind.Name, kind => kind.CountCommandPairs(), StringComparer.Ordinal),
        };
        var (runs, seed) = (new List<CampaignRun>(), FirstSeed(Seed));
        while (runs.Count < MaxRuns)
        {
            var fitting = Enumerable.Range(0, Candidates)
                .Select(number => planner.PlanSwarm(unchecked(seed + (ulong)number)))
                .Where(run => CampaignTimes.Usual(run.Plan) <= (total < longest ? total : longest))
                .Take(guidance is null ? 1 : Candidates)
                .ToList();
            if (fitting.Count == 0)
                break;

            // More nodes take more of the machine, and longer to judge.
            var plan = guidance?.Choose(fitting.Select(run => run.Plan), plan => CampaignTimes.Usual(plan) * plan.Settings.Nodes) ?? fitting[0].Plan;
            runs.Add(fitting.First(run => run.Plan.Seed == plan.Seed));
            total -= CampaignTimes.Usual(plan);
            seed = unchecked(seed + Candidates);
        }

        return runs;
    }
}
