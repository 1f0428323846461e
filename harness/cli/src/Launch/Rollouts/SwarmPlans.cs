using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Swarms;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Workloads;
using Elastickv.Jepsen.Workloads.Banks;
using Elastickv.Jepsen.Workloads.ColdValues;
using Elastickv.Jepsen.Workloads.KeyParts;
using Elastickv.Jepsen.Workloads.Registers;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Generates the swarm plans of <c>rollout</c> and of campaigns, so that one seed gives the same plan in both.</summary>
internal sealed class SwarmPlans
{
    private readonly SwarmOffer _offer;
    private readonly ImmutableArray<string> _named;

    /// <param name="wanted">The value of <c>--faults</c>.</param>
    /// <exception cref="BadInputException">A fault is unknown, or was named and cannot be injected.</exception>
    public SwarmPlans(string wanted, Driver driver, MachineAbilities machine, NodeSupport node, ImmutableArray<Fault> faults)
    {
        var names = FaultNames.Parse(wanted, driver, faults);
        _named = FaultNames.NamedIn(wanted, names);
        if (_named.FirstOrDefault(name => !IsPossible(faults.Named(name)) || !IsSurvivable(faults.Named(name))) is { } refused)
            throw new BadInputException($"a swarm plan cannot have the fault {refused} here: leave it out of --faults.");

        var isEverything = wanted == FaultNames.Everything;
        _offer = new SwarmOffer(
            [.. faults.Where(fault => names.Contains(fault.Name) || (isEverything && IsSurvivable(fault))).Where(IsPossible)],
            [.. WorkloadCatalogue.All.Where(kind => IsSpoken(kind.Protocol)).Select(kind => kind.Name)
                .Where(name => name != ColdValuesWorkload.Kind.Name && name != KeyPartsWorkload.Kind.Name)])
        {
            StandingWorkloads = [ColdValuesWorkload.Kind.Name],
            NeedRightClocks = [.. WorkloadCatalogue.All.Where(kind => kind.NeedsRightClocks).Select(kind => kind.Name)],
            UnimplementedCalls = node.Profile.UnimplementedCalls,
            Flags = node.Profile.Flags,
            SecondKek = isEverything ? faults.OfType<NewKek>().FirstOrDefault(IsPossible) : null,
            OnlyNextKek = new NewKek { Alone = true },
            MakeLeader = isEverything ? faults.Named("make-leader") : null,
            SlowRewrite = isEverything ? faults.Named("slow-rewrite") : null,
            Builds = faults.RemoveAll(fault => !fault.UpgradesNode),
            GroupWorkloads = [RegistersWorkload.Kind.Name, BankWorkload.Kind.Name],
            KeyServices = node.Abilities.TakesKekUri ? node.KeyServices : [],
        };

        bool IsPossible(Fault fault) =>
            fault.ObstacleOn(machine) is null && fault.ObstacleIn(node.Abilities) is null
            && !(fault.OptionalCall is { } call && node.Profile.UnimplementedCalls.Contains(call));

        bool IsSpoken(string? protocol) => protocol is null || !node.Abilities.MissingProtocols.Contains(protocol);
    }

    /// <param name="given">The settings that are not randomized.</param>
    /// <param name="adjust">Replaces drawn settings by those that the user gave; null if there are none.</param>
    /// <exception cref="PlanException">The plan cannot be made.</exception>
    public Plan Generate(ulong seed, PlanSettings given, Func<PlanSettings, PlanSettings>? adjust = null)
    {
        var drawn = SwarmSettings.Draw(seed, given with { NamedFaults = _named }, _offer);
        var settings = adjust?.Invoke(drawn) ?? drawn;

        // Drawn groups need the drawn nodes, and the workloads that reach every group.
        if ((settings.Nodes, settings.Workload) != (drawn.Nodes, drawn.Workload))
            settings = settings with { Groups = given.Groups };
        foreach (var name in _named)
        {
            if (_offer.Faults.Named(name).ObstacleWith(settings) is { } obstacle)
                throw new PlanException($"the fault {name} is impossible here: {obstacle}.");
        }

        var plan = SwarmGenerator.Generate(seed, RandomPlans.AddKeyParts(settings), _offer);
        return _named.FirstOrDefault(name => !plan.Settings.Faults.Contains(name)) is { } missing
            ? throw new PlanException($"the plan of seed {seed} has no room for {missing}: use another seed, a longer --time-limit or fewer --faults.")
            : plan;
    }

    /// <summary>Checks whether a correct node must survive the fault at any moment. Other faults are opt-in.</summary>
    private static bool IsSurvivable(Fault fault) => !fault.OnlyByName || fault.Has(FaultTraits.SwarmOnly);
}
