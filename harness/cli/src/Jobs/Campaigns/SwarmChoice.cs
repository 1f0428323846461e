using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Situations;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Chooses a nightly campaign's swarm-testing plans, identically on every shard.</summary>
/// <param name="Reached">How often earlier nights reached each situation; null to take the plans as they come.</param>
internal sealed record SwarmChoice(ulong Seed, IReadOnlyDictionary<Situation, int>? Reached)
{
    /// <summary>
    /// The number of plans generated to pick each run from. Many more would select only the densest plans.
    /// </summary>
    private const int Candidates = 32;

    /// <summary>An upper bound on swarm runs, more than any night can execute.</summary>
    private const int MaxRuns = 5_000;

    /// <summary>The seed of the first swarm plan of a night. Those of earlier nights are smaller.</summary>
    public static ulong FirstSeed(ulong night) => unchecked(night * 10_000);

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

            // More nodes use more CPU and take longer to check.
            var plan = guidance?.Choose(fitting.Select(run => run.Plan), plan => CampaignTimes.Usual(plan) * plan.Settings.Nodes) ?? fitting[0].Plan;
            runs.Add(fitting.First(run => run.Plan.Seed == plan.Seed));
            total -= CampaignTimes.Usual(plan);
            seed = unchecked(seed + Candidates);
        }

        return runs;
    }
}
