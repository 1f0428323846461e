using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

internal static class ScenarioSetup
{
    /// <summary>
    /// The scenarios' election timeout, the shortest that is stable on a busy machine. Builds without this setting keep
    /// their default.
    /// </summary>
    private static readonly TimeSpan ElectionTimeout = TimeSpan.FromSeconds(0.3);

    /// <summary>The default settings, which a scenario may override.</summary>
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
