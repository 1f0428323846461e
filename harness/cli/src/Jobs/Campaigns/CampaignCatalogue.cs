using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Swarms;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Nemesis.Scenarios;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The campaigns that need no file.</summary>
internal static class CampaignCatalogue
{
    public const string Nightly = "nightly";
    public const string Gate = "gate";
    public const string PullRequest = "pull-request";
    public const string Soak = "soak";
    public const string CrashSweep = "crash-sweep";
    public const string Names = $"{PullRequest}, {Nightly}, {Gate}, {Soak}, {CrashSweep}";

    /// <summary>More rounds than any night has time for.</summary>
    private const int MaxRounds = 50;

    /// <summary>So many kinds of faults fit into a plan of the usual length, each at its full length.</summary>
    private const int FaultsOfAPlan = 12;

    /// <summary>The rate of such a plan in the gate. The default rollout covers the full rate.</summary>
    private const int FaultPlanRate = 80;

    /// <summary>The faults under which the gate runs a workload that is not in the usual mix.</summary>
    private const string WorkloadFaults = "kill,pause,partition-leader";

    /// <summary>More workloads in such a run would dilute each other's conflicts.</summary>
    private const int WorkloadsOfAPlan = 2;

    /// <summary>The seconds of such a run.</summary>
    private const int WorkloadTimeLimit = 30;

    /// <summary>A run that is late may overrun a budget by a tenth, and must then be removed: 12 minutes in all.</summary>
    public static readonly TimeSpan PullRequestBudget = TimeSpan.FromSeconds(630);

    /// <summary>What a pull request with a diff gets in addition, for delays and kills at points.</summary>
    public static readonly TimeSpan ChangeBudget = TimeSpan.FromMinutes(5);

    /// <summary>A nightly with this budget, over all its shards and jobs, has time for a large store.</summary>
    private static readonly TimeSpan LargeStoreBudget = TimeSpan.FromMinutes(45);

    /// <summary>These only leave data on the disks, so a scenario that has them is enough.</summary>
    private static readonly ImmutableArray<string> UncontendedWorkloads = ["cold-values", "key-parts"];

    /// <summary>The swarm plans of the gate: one with three nodes and one with five.</summary>
    private static readonly ImmutableArray<ulong> GateSwarmSeeds = [3, 4];

    /// <summary>The scenarios that catch the most planted defects for their time, and need no root.</summary>
    private static readonly string[] PullRequestScenarios =
    [
        "rollout-quiet",
        "restart-after-entry",
        "new-leader-after-cutover",
        "stale-leader",
        "duplicate-forward",
        "redis-structures",
        "lists-scripts-expiry",
        "rollout-guards",
        "edited-files",
        "dense-redis",
        "dense-aws",
    ];

    /// <summary>
    /// Part of a pull request unless a known issue names them. A bug there keeps a node down, and the rest of the run
    /// only waits for it.
    /// </summary>
    private static readonly string[] RecoveryScenarios = ["compaction-then-restart", "follower-misses-rotation"];

    /// <summary>The protocols that the default rollout does not speak, in one short plan.</summary>
    private static readonly CampaignPart OtherProtocols = new()
    {
        Scenarios = [CampaignPart.Random],
        Mix = "dynamodb,s3,sqs,dynamodb-conditional,sqs-partitioned,long-lists",
        Faults = "kill,partition-leader",
        TimeLimit = WorkloadTimeLimit,
    };

    /// <summary>All its runs follow from what its first one finds.</summary>
    public static CampaignDefinition SweepAlone { get; } = new([]) { AddsReproductions = false, NeedsEveryRun = true };

    public static CampaignDefinition SoakAlone { get; } =
        new([new CampaignPart { Scenarios = [Soak] }]) { AddsReproductions = false, NeedsEveryRun = true };

    /// <summary>Two rollouts and a few scenarios. Known issues add no runs to it.</summary>
    public static CampaignDefinition PullRequestOf(CampaignPlanner planner)
    {
        var scenarios = PullRequestScenarios.Concat(RecoveryScenarios.Where(name => !planner.ShowsKnownIssue(name)))
            .Where(planner.Scenarios.Contains);
        return new([new CampaignPart { Scenarios = [CampaignPart.Random, .. scenarios] }, OtherProtocols])
        {
            AddsReproductions = false,
            NeedsEveryRun = true,
        };
    }

    /// <summary>New plans every night, round after round, as many as the budget has room for: every scenario, and random plans of different lengths with every workload.</summary>
    /// <param name="seed">The first seed: all shards of a night must have the same.</param>
    /// <param name="planner">Knows what can be run.</param>
    /// <param name="budget">What all machines together have time for.</param>
    /// <param name="swarms">The swarm plans that take the place of those random plans; null for none.</param>
    /// <param name="hasScenarios">Whether scenarios are run, too.</param>
    public static CampaignDefinition NightlyOf(
        ulong seed, CampaignPlanner planner, TimeSpan budget, SwarmChoice? swarms = null, bool hasScenarios = true)
    {
        var definition = new CampaignDefinition([]) { OffersChoice = true, Swarms = swarms, AddsReproductions = hasScenarios };
        var round = Parts(seed).SelectMany(planner.Plan).Aggregate(TimeSpan.Zero, (sum, run) => sum + CampaignTimes.Usual(run.Plan));
        // The last one is more than there is time for, even if the plans of other seeds are shorter.
        var rounds = (int)Math.Ceiling(Math.Min(budget / round, MaxRounds)) + 1;
        var parts = Enumerable.Range(0, rounds).SelectMany(number => Parts(unchecked(seed + (ulong)number)));
        if (hasScenarios)
        {
            parts = parts.Prepend(
                new CampaignPart { Scenarios = [StalledDisk.Title, StalledGroup.Title], Seeds = [seed] });
        }

        if (hasScenarios && planner.Scenarios.Contains(new KeyServiceFails().Name))
            parts = parts.Prepend(new CampaignPart { Scenarios = [KeyServiceStates.Title], Seeds = [seed] });
        if (hasScenarios && budget >= LargeStoreBudget)
            parts = parts.Prepend(new CampaignPart { Scenarios = [LargeStore.Title], Seeds = [seed] });
        return definition with { Parts = [.. parts] };

        IEnumerable<CampaignPart> Parts(ulong ofRound) =>
            Round(ofRound).Where(part => part.Scenarios.Contains(CampaignPart.Random) ? swarms is null : hasScenarios);
    }

    /// <summary>
    /// The same every time, and complete: every scenario, the default rollout, swarm plans, random plans that share the remaining
    /// faults among them, and short plans that share the remaining workloads.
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
            .. Deal([.. faults], FaultsOfAPlan).Select((share, index) =>
                random with { Seeds = [(ulong)index + 2], Faults = share, SharesFaults = true, Rate = FaultPlanRate }),
            .. Deal([.. workloads], WorkloadsOfAPlan).Select((mix, index) =>
                brief with { Seeds = [(ulong)index + 1], Mix = mix }),
        ])
        { Complete = true };
    }

    /// <summary>Deals names in turn, because neighbours are alike and the slow ones stand together.</summary>
    private static IEnumerable<string> Deal(List<string> names, int most) => names.Index()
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
