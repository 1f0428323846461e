using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Everything that options say about a random plan.</summary>
internal sealed record RandomPlanRequest
{
    public required ulong Seed { get; init; }

    public required Generator Generator { get; init; }

    /// <summary>The value of <c>--faults</c>.</summary>
    public required string Faults { get; init; }

    /// <summary>Whether the run can be valid although a named fault was never witnessed.</summary>
    public bool FaultsAreOptional { get; init; }

    /// <summary>The defaults with the node's setup.</summary>
    public required PlanSettings Setup { get; init; }

    /// <summary>What replaces the default load, or the one that a swarm plan draws.</summary>
    public required Overrides Load { get; init; }

    public PlanSettings Settings => Load.ApplyTo(Setup);

    /// <summary>Whether the plan depends on what the machine and the node support.</summary>
    public bool NeedsProbe => Generator != Generator.Classic;

    /// <summary>Refuses what is wrong on any node, so that none is started in vain.</summary>
    public void Check(Driver driver, ImmutableArray<Fault> faults)
    {
        FaultNames.Parse(Faults, driver, faults);
        PlanLimits.Check(Settings);
    }

    /// <exception cref="BadInputException">A fault is unknown, or cannot be injected.</exception>
    /// <exception cref="PlanException">The plan cannot be made.</exception>
    public Plan Generate(Driver driver, MachineAbilities machine, NodeSupport node, ImmutableArray<Fault> faults)
    {
        var plan = Generator == Generator.Classic
            ? RandomPlans.Generate(Seed, Settings, Faults, driver, faults)
            : new SwarmPlans(Faults, driver, machine, node, faults).Generate(Seed, Settings, Load.ApplyTo);
        return FaultsAreOptional
            ? plan with { Settings = plan.Settings with { EveryPhase = true, NamedFaults = [] } }
            : plan;
    }
}
