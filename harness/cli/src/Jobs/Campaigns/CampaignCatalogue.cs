using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Swarms;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Nemesis.Scenarios;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

internal static class CampaignCatalogue
{
    public const string Nightly = "nightly";
    public const string Gate = "gate";
    public const string PullRequest = "pull-request";
    public const string Soak = "soak";
    public const string CrashSweep = "crash-sweep";
    public const string Names = $"{PullRequest}, {Nightly}, {Gate}, {Soak}, {CrashSweep}";

    /// <summary>An upper bound on nightly rounds, more than any night can run.</summary>
    private const int MaxRounds = 50;

    /// <summary>The number of fault kinds that fit unshortened into a default-length plan.</summary>
    private const int FaultsPerPlan = 12;

    /// <summary>
    /// The operations per second of the gate's fault-coverage plans. The default rollout covers the full rate.
    /// </summary>
    private const int FaultPlanRate = 80;

    /// <summary>
    /// The faults that the <c>gate</c> campaign injects when testing a workload outside the default mix.
    /// </summary>
    private const string WorkloadFaults = "kill,pause,partition-leader";

    /// <summary>
    /// The maximum number of workloads per workload-coverage plan. More would reduce contention in each.
    /// </summary>
    private const int WorkloadsPerPlan = 2;

    /// <summary>The duration of a workload-coverage plan, in seconds.</summary>
    private const int WorkloadTimeLimit = 30;

    /// <summary>The default deadline of a pull request. A slow machine needs it if no base is stored.</summary>
    public static readonly TimeSpan PullRequestBudget = TimeSpan.FromMinutes(30);

    /// <summary>
    /// The extra pull-request budget with <c>--diff</c>, for delays and kills at instrumentation points.
    /// </summary>
    public static readonly TimeSpan ChangeBudget = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The minimum nightly budget, summed over shards and jobs, that includes the large-store scenario.
    /// </summary>
    private static readonly TimeSpan LargeStoreBudget = TimeSpan.FromMinutes(45);

    /// <summary>
    /// Workloads that only leave data on disk, and need no separate gate run if a scenario includes them.
    /// </summary>
    private static readonly ImmutableArray<string> UncontendedWorkloads = ["cold-values", "key-parts"];

    /// <summary>The swarm plans of the gate: one with three nodes and one with five.</summary>
    private static readonly ImmutableArray<ulong> GateSwarmSeeds = [3, 4];

    /// <summary>A pull request's dense run. It has the protocols that the default rollout lacks.</summary>
    private const string DenseScenario = "dense-aws";

    /// <summary>The further scenarios of a pull request. Those of encryption come first, and none needs root.</summary>
    private static readonly string[] SpareScenarios =
    [
        "rollout-quiet",
        "restart-after-entry",
        "new-leader-after-cutover",
        "rollout-guards",
        "edited-files",
        "compaction-then-restart",
        "follower-misses-rotation",
        "dense-redis",
        "stale-leader",
        "duplicate-forward",
        "redis-structures",
        "lists-scripts-expiry",
    ];

    /// <summary>These are skipped if they reproduce a known issue, since the bug would keep a node down.</summary>
    private static readonly string[] RecoveryScenarios = ["compaction-then-restart", "follower-misses-rotation"];

    /// <summary>One short plan for the protocols that the default rollout does not use.</summary>
    private static readonly CampaignPart OtherProtocols = new()
    {
        Scenarios = [CampaignPart.Random],
        Mix = "dynamodb,s3,sqs,dynamodb-conditional,sqs-partitioned,long-lists",
        Faults = "kill,partition-leader",
        TimeLimit = WorkloadTimeLimit,
        IsSpare = true,
    };

    /// <summary>
    /// The <c>crash-sweep</c> campaign. It lists no runs in advance, because they are planned from its first run's
    /// results.
    /// </summary>
    public static CampaignDefinition SweepAlone { get; } = new([]) { AddsReproductions = false, NeedsEveryRun = true };

    public static CampaignDefinition SoakAlone { get; } =
        new([new CampaignPart { Scenarios = [Soak] }]) { AddsReproductions = false, NeedsEveryRun = true };

    /// <summary>
    /// Defines the <c>pull-request</c> campaign. It needs the default rollout, one dense run and the scenarios of the
    /// build's features. Its other runs are spare.
    /// </summary>
    public static CampaignDefinition PullRequestOf(CampaignPlanner planner)
    {
        var needed = planner.FeatureScenarios.Prepend(DenseScenario).Where(planner.Scenarios.Contains);
        var spare = SpareScenarios.Where(planner.Scenarios.Contains)
            .Where(name => !RecoveryScenarios.Contains(name) || !planner.ShowsKnownIssue(name))
            .Select(name => new CampaignPart { Scenarios = [name], IsSpare = true });
        return new([new CampaignPart { Scenarios = [CampaignPart.Random, .. needed] }, .. spare, OtherProtocols])
        {
            AddsReproductions = false,
            TestsFixedEncryption = true,
            NeedsEveryRun = true,
        };
    }

    /// <summary>
    /// Defines the <c>nightly</c> campaign: enough rounds to fill the budget, each with a new seed, every scenario, and
    /// random plans for every workload.
    /// </summary>
    /// <param name="seed">The first seed, which all shards must share.</param>
    /// <param name="budget">The time summed over all shards and jobs.</param>
    /// <param name="swarms">Swarm plans that replace the random plans; null for none.</param>
    public static CampaignDefinition NightlyOf(
        ulong seed, CampaignPlanner planner, TimeSpan budget, SwarmChoice? swarms = null, bool hasScenarios = true)
    {
        var definition = new CampaignDefinition([]) { OffersChoice = true, Swarms = swarms, AddsReproductions = hasScenarios };
        var round = Parts(seed).SelectMany(planner.Plan).Aggregate(TimeSpan.Zero, (sum, run) => sum + CampaignTimes.Usual(run.Plan));
        // An extra round fills the budget even if other seeds give shorter plans.
        var rounds = (int)Math.Ceiling(Math.Min(budget / round, MaxRounds)) + 1;
        var parts = Enumerable.Range(0, rounds).SelectMany(number => Parts(unchecked(seed + (ulong)number)));
        if (hasScenarios)
        {
            parts = parts.Prepend(
                new CampaignPart { Scenarios = [StalledDisk.Title, StalledGroup.Title], Seeds = [seed] });
        }

        if (hasScenarios && planner.Scenarios.Contains(new KeyServiceFails().Name))
            parts = parts.Prepend(new CampaignPart { Scenarios = [KeyServiceStates.Title], Seeds = [seed] });
        if (hasScenarios && new RestoreFromSnapshot() is var restore && planner.Fits(restore))
            parts = parts.Prepend(new CampaignPart { Scenarios = [restore.Name], Seeds = [seed] });
        if (hasScenarios && budget >= LargeStoreBudget)
            parts = parts.Prepend(new CampaignPart { Scenarios = [LargeStore.Title], Seeds = [seed] });
        return definition with { Parts = [.. parts] };

        IEnumerable<CampaignPart> Parts(ulong ofRound) =>
            Round(ofRound).Where(part => part.Scenarios.Contains(CampaignPart.Random) ? swarms is null : hasScenarios);
    }

    /// <summary>
    /// Defines the deterministic <c>gate</c> campaign: every scenario, the default rollout, swarm plans, and random
    /// plans that cover the remaining faults and workloads.
    /// </summary>
    public static CampaignDefinition GateOf(CampaignPlanner planner)
    {
        var random = new CampaignPart { Scenarios = [CampaignPart.Random] };
        var brief = random with { Faults = WorkloadFaults, TimeLimit = WorkloadTimeLimit };
        var usual = planner.Plan(random).Single().Plan;

        // The scenario of a known issue may end before its faults.
        var planned = planner.Plan(new CampaignPart()).Where(run => !planner.ShowsKnownIssue(run.Name))
            .Select(run => run.Plan).Append(usual).ToList();
        var faults = planner.Faults.Except(
            planned.SelectMany(plan => plan.Steps).OfType<FaultBeginStep>().Select(step => step.Fault.Name),
            StringComparer.Ordinal);
        var workloads = WorkloadCatalogue.All.Select(workload => workload.Name)
            .Except(usual.Settings.Workload.Split(','), StringComparer.Ordinal)
            .Where(name => !UncontendedWorkloads.Contains(name)
                || !planned.Exists(plan => plan.Settings.Workload.Split(',').Contains(name, StringComparer.Ordinal)))
            .Order(StringComparer.Ordinal);
        return new CampaignDefinition(
        [
            new(),
            .. OtherVariants(planner),
            random,
            .. usual.Settings.Groups is null ? [brief with { Groups = 3 }] : (CampaignPart[])[],
            .. planner.HasPreviousBuild ? [random with { Upgrades = true }] : (CampaignPart[])[],
            new() { Scenarios = [SwarmGenerator.Name], Seeds = GateSwarmSeeds },
            .. SplitRoundRobin([.. faults], FaultsPerPlan).Select((share, index) =>
                random with { Seeds = [(ulong)index + 2], Faults = share, SharesFaults = true, Rate = FaultPlanRate }),
            .. SplitRoundRobin([.. workloads], WorkloadsPerPlan).Select((mix, index) =>
                brief with { Seeds = [(ulong)index + 1], Mix = mix }),
        ])
        { Complete = true };
    }

    /// <summary>
    /// Splits names into comma-separated groups, round-robin because similar and slow ones are adjacent.
    /// </summary>
    private static IEnumerable<string> SplitRoundRobin(List<string> names, int most) => names.Index()
        .GroupBy(name => name.Index % ((names.Count + most - 1) / most), name => name.Item)
        .Select(share => string.Join(',', share));

    private static IEnumerable<CampaignPart> OtherVariants(CampaignPlanner planner) =>
        from scenario in ScenarioCatalogue.All
        where scenario.Variants > 1 && planner.Scenarios.Contains(scenario.Name)
        select new CampaignPart
        {
            Scenarios = [scenario.Name],
            Seeds = [.. Enumerable.Range(2, scenario.Variants - 1).Select(seed => (ulong)seed)],
        };

    private static IEnumerable<CampaignPart> Round(ulong seed)
    {
        const int LongTimeLimit = 180;
        return
        [
            new() { Seeds = [seed] },
            new() { Scenarios = [CampaignPart.Random], Workloads = [NameChoice.All], Seeds = [seed] },
            new() { Scenarios = [CampaignPart.Random], Seeds = [seed], TimeLimit = LongTimeLimit },
        ];
    }
}
