using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>The default settings of scenarios.</summary>
internal static class ScenarioSetup
{
    /// <summary>As short as nodes on a busy machine can live with; a node that does not take it keeps its own.</summary>
    private static readonly TimeSpan ElectionTimeout = TimeSpan.FromSeconds(0.3);

    /// <summary>What every scenario runs on, unless it wants something else.</summary>
    public static PlanSettings Usual { get; } = new()
    {
        Nodes = 3,
        TimeLimit = TimeSpan.FromSeconds(120),
        Rate = 300,
        Concurrency = 15,
        Workload = WorkloadCatalogue.All[0].Name,
        Faults = [],
        SnapshotCount = 500,
        ElectionTimeout = ElectionTimeout,
    };
}
