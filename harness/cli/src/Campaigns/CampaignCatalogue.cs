using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>The campaigns that need no file.</summary>
internal static class CampaignCatalogue
{
    public const string Nightly = "nightly";
    public const string Gate = "gate";
    public const string PullRequest = "pull-request";
    public const string Names = $"{PullRequest}, {Nightly}, {Gate}";

    /// <summary>More rounds than any night has time for.</summary>
    private const int MaxRounds = 50;

    /// <summary>Enough for random plans to have had every fault, whatever they draw.</summary>
    private const int MaxGateSeeds = 20;

    /// <summary>In seconds: room for several kinds of faults besides what every plan has.</summary>
    private const int GateTimeLimit = 120;

    /// <summary>A run that is late may overrun a budget by a tenth, and must then be removed: 10 minutes in all.</summary>
    public static readonly TimeSpan PullRequestBudget = TimeSpan.FromSeconds(510);

    /// <summary>The scenarios that catch the most planted defects for their time, and need no root.</summary>
    private static readonly string[] PullRequestScenarios =
    [
        "rollout-quiet",
        "restart-after-entry",
        "compaction-then-restart",
        "follower-misses-rotation",
        "new-leader-after-cutover",
        "stale-leader",
        "duplicate-forward",
        "redis-structures",
        "lists-scripts-expiry",
    ];

    /// <summary>Short and always the same: the default rollout and a few scenarios. Known issues add no runs to it.</summary>
    public static CampaignDefinition PullRequestOf(CampaignPlanner planner) =>
        new([new CampaignPart { Scenarios = [CampaignPart.Random, .. PullRequestScenarios.Where(planner.Scenarios.Contains)] }])
        {
            AddsReproductions = false,
        };

    /// <summary>New plans every night, round after round, as many as the budget has room for: every scenario, and random plans of different lengths with every workload.</summary>
    /// <param name="seed">The first seed: all shards of a night must have the same.</param>
    /// <param name="planner">Knows what can be run.</param>
    /// <param name="budget">What all machines together have time for.</param>
    public static CampaignDefinition NightlyOf(ulong seed, CampaignPlanner planner, TimeSpan budget)
    {
        var round = Round(seed).SelectMany(planner.Plan).Aggregate(TimeSpan.Zero, (sum, run) => sum + CampaignTimes.Usual(run.Plan));
        // The last one is more than there is time for, even if the plans of other seeds are shorter.
        var rounds = (int)Math.Ceiling(Math.Min(budget / round, MaxRounds)) + 1;
        return new CampaignDefinition([.. Enumerable.Range(0, rounds).SelectMany(number => Round(unchecked(seed + (ulong)number)))]) { OffersChoice = true };
    }

    /// <summary>The same every time, and complete: every scenario, every workload, and so many random plans that every fault is in one.</summary>
    public static CampaignDefinition GateOf(CampaignPlanner planner)
    {
        var random = new CampaignPart { Scenarios = [CampaignPart.Random], TimeLimit = GateTimeLimit };
        var missing = planner.Faults.ToHashSet(StringComparer.Ordinal);
        var workloads = WorkloadCatalogue.All.Select(workload => workload.Name).ToHashSet(StringComparer.Ordinal);
        var parts = new List<CampaignPart> { new() };
        for (ulong seed = 1; seed <= MaxGateSeeds && missing.Count > 0; seed++)
        {
            var part = random with { Seeds = [seed] };
            var settings = planner.Plan(part).Single().Plan.Settings;
            if (missing.Overlaps(settings.Faults))
                parts.Add(part);
            missing.ExceptWith(settings.Faults);
            workloads.ExceptWith(settings.Workload.Split(','));
        }

        // The usual mix has most workloads in every plan; the others get one of their own.
        return new CampaignDefinition([.. parts, .. workloads.Order(StringComparer.Ordinal).Select(other => random with { Workloads = [other] })]) { Complete = true };
    }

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
