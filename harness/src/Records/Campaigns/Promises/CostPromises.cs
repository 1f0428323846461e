using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>The design's guarantees about performance and resource usage.</summary>
internal static class CostPromises
{
    /// <summary>
    /// The guarantee on encryption overhead, evaluated by the campaign's benchmark instead of by runs.
    /// </summary>
    public static Promise Overhead { get; } =
        new("overhead-within-budget", "§14", "Encryption keeps its budgets of write throughput and latency.")
        {
            Risk = "Enabling encryption can slow writes by more than the design allows.",
            Defect = "slow-writes",
        };

    public static ImmutableArray<Promise> All { get; } =
    [
        Overhead,
        new("steps-do-not-stall", "§3.5", "No rollout step stalls writes on a cluster without faults or restarts.")
        {
            Risk = "Clients can time out during the rollout.",
            Evidence = [new(StallChecker.Title, StallChecker.Steps, "steps measured")],
            BrokenBy = ["writes-stalled"],
            Defect = "cutover-stalls",
        },
        new("no-leaks", "§14", "Memory, goroutines, threads and descriptors do not grow over the cycles of a run.")
        {
            Risk = "A node can run out of memory or descriptors over time.",
            Evidence =
            [
                new(LeakChecker.Title, "live-heap-samples", "heaps compared"),
                new(LeakChecker.Title, "descriptors-samples", "descriptor counts compared"),
            ],
            BrokenBy = ["memory-leak", "goroutine-leak", "descriptor-leak", "thread-leak"],
            Needs = ["pprof", LeakChecker.Title],
            Defect = "memory-leak",
        },
    ];

    public static PromiseRow CreateOverheadRow(CostReport? cost)
    {
        if (cost is not { Baseline: CostReport.Clear })
            return new PromiseRow(Overhead, PromiseStatus.NotTested, "this campaign did not measure it", [], []);
        var status = cost.Status switch
        {
            BudgetStatus.Kept => PromiseStatus.Kept,
            BudgetStatus.Exceeded => PromiseStatus.Broken,
            _ => PromiseStatus.NotTested,
        };
        var ratios = string.Join("; ", cost.Ratios.Where(ratio => ratio.Limit is not null));
        return new PromiseRow(Overhead, status, cost.Failure ?? ratios, [], [("rounds", cost.Rounds)])
        {
            IsUnresolved = cost is { Status: BudgetStatus.Unresolved, Failure: null },
        };
    }
}
