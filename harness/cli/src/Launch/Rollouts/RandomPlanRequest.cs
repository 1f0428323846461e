using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal sealed record RandomPlanRequest
{
    public required ulong Seed { get; init; }

    public required Generator Generator { get; init; }

    public required string Faults { get; init; }

    /// <summary>Whether the run can be valid even if a named fault had no observed effect.</summary>
    public bool FaultsAreOptional { get; init; }

    /// <summary>The default settings with the node setup options applied.</summary>
    public required PlanSettings Setup { get; init; }

    /// <summary>The user's overrides of the default or randomly drawn client load.</summary>
    public required Overrides Load { get; init; }

    public PlanSettings Settings => Load.ApplyTo(Setup);

    /// <summary>Whether the plan depends on what the machine and the node support.</summary>
    public bool NeedsProbe => Generator != Generator.Classic;

    /// <summary>
    /// Checks whether the plan could meet what is avoided. A swarm plan draws its own settings, and the episode of one
    /// fault may consist of others.
    /// </summary>
    public bool MayMeet(Avoidance avoidance, ImmutableArray<Fault> faults) => Generator != Generator.Classic
        || AvoidanceForecast.Concerns(
            avoidance, Faults == FaultNames.Nothing && !Settings.Upgrades ? [] : faults, Settings.GroupCount);

    /// <summary>Validates the node-independent options before any cluster is started.</summary>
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
