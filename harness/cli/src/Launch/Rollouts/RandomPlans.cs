using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Workloads;
using Elastickv.Jepsen.Workloads.KeyParts;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Generates the plans of <c>rollout</c> and of campaigns, so that the same options give the same plan in both.</summary>
internal static class RandomPlans
{
    public static PlanSettings Defaults { get; } = new()
    {
        Nodes = 3,
        TimeLimit = TimeSpan.FromSeconds(70),
        Rate = 300,
        Concurrency = 15,
        Workload = WorkloadCatalogue.Usual,
        Faults = [],
        // One for each phase from the bootstrap on, and one more.
        Captures = 6,
        SnapshotCount = 500,
        // A node that is away for some seconds gets a snapshot.
        CatchUpEntries = 100,
    };

    /// <param name="wanted">The value of <c>--faults</c>.</param>
    /// <exception cref="BadInputException">A fault is unknown.</exception>
    /// <exception cref="PlanException">The plan cannot be made.</exception>
    public static Plan Generate(ulong seed, PlanSettings settings, string wanted, Driver driver, ImmutableArray<Fault> faults)
    {
        settings = AddKeyParts(settings) with { Faults = FaultNames.Parse(wanted, driver, faults) };
        if (FaultNames.AllowsSubset(wanted, faults))
            settings = FaultChoice.Choose(seed, settings with { NamedFaults = FaultNames.NamedIn(wanted, settings.Faults) }, faults);
        return PlanGenerator.Generate(seed, settings, faults);
    }

    /// <summary>Adds the workload that writes markers into keys, if <c>--keys-in-scope</c> is set.</summary>
    public static PlanSettings AddKeyParts(PlanSettings settings) =>
        settings.KeysInScope && !WorkloadCatalogue.Find(settings.Workload).Contains(KeyPartsWorkload.Kind)
            ? settings with { Workload = $"{settings.Workload},{KeyPartsWorkload.Kind.Name}" }
            : settings;
}
