using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>Defines the options of <c>rollout</c> and parses them into a <see cref="RolloutRequest"/>.</summary>
internal sealed class RolloutOptions(ImmutableArray<Fault> faults)
{
    /// <summary>
    /// The fault capabilities of a multi-host cluster: no power or clock faults. Network faults are probed when the run
    /// starts.
    /// </summary>
    private static readonly MachineAbilities SeveralHosts =
        MachineAbilities.OfContainers with { PowerObstacle = "the nodes run on other hosts", ClockObstacle = "the nodes run on other hosts" };

    private readonly ClusterOptions _cluster = new();
    private readonly RequestsOption _requests = new();
    private readonly RandomPlanOptions _random = new(faults);
    private readonly Option<string?> _plan = new("--plan") { Description = "Replays the plan.json of an earlier run instead of generating a plan from a seed." };
    private readonly Option<string> _name = new("--name") { Description = "Name of the run's folder in the store.", DefaultValueFactory = _ => "rollout" };

    public IEnumerable<Option> All => [.. _random.All, _requests, _plan, _name, .. _cluster.All];

    /// <summary>What the machine and the node support; null to find out by starting a cluster.</summary>
    public (MachineAbilities Machine, NodeSupport Node)? Abilities { get; init; }

    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    /// <exception cref="PlanException">The plan cannot be read or made.</exception>
    public async Task<RolloutRequest> ReadAsync(ParseResult parsed, CancellationToken stop)
    {
        var driver = await _cluster.FindDriverAsync(parsed, stop);
        var name = parsed.GetRequiredValue(_name);
        if (parsed.GetValue(_plan) is not { } file)
            return await CreateAsync(parsed, driver, name, stop);
        var plan = ReadPlan(parsed, file);
        var run = new RunFolder(Path.GetDirectoryName(Path.GetFullPath(file))!);
        return _cluster.Read(parsed, driver, plan, name, run) with { PlanPath = file, Recorded = run.ReadSubject() };
    }

    private Plan ReadPlan(ParseResult parsed, string file)
    {
        foreach (var option in _random.All.Append(_requests).Where(one => one.Name != NodeSetupOptions.FeaturesOption))
        {
            if (ProjectOptions.IsOnCommandLine(parsed, option))
                throw new BadInputException($"{option.Name} is already set by the plan {file}: leave it out, or edit the plan.");
        }

        // The admin tool of a plan from another machine gives way to the project's, or the one beside the node.
        var plan = PlanFile.Read(file, faults);
        UserRaces.Check(plan.Settings.Races);

        // Names belong to the build, which may have changed since the plan was stored.
        if (parsed.GetValue<string[]>(NodeSetupOptions.FeaturesOption) is [_, ..] features)
            plan = plan with { Settings = plan.Settings with { Features = PlanLimits.CheckFeatures([.. features]) } };
        return plan.Settings.AdminBinary is null || File.Exists(plan.Settings.AdminBinary)
            ? plan
            : plan with { Settings = plan.Settings with { AdminBinary = parsed.GetValue<string>("--admin-binary") } };
    }

    private RandomPlanRequest ReadWanted(ParseResult parsed, ImmutableArray<Avoidance> avoid)
    {
        var wanted = _random.Read(parsed, RandomPlans.Defaults with
        {
            Upgrades = _cluster.Upgrades(parsed),
            KeepsOneGroup = _cluster.EngineCount(parsed) > 0,
            Avoid = avoid,
        });
        return _cluster.EngineCount(parsed) is > 0 and var engines
            ? wanted with { Load = wanted.Load.Then(settings => settings with { Nodes = engines }) }
            : wanted;
    }

    private async Task<RolloutRequest> CreateAsync(
        ParseResult parsed, DriverChoice driver, string name, CancellationToken stop)
    {
        var wanted = ReadWanted(parsed, avoid: []);
        wanted.Check(driver.Driver, faults);
        var files = _requests.Read(parsed);
        var (known, avoid) = await _cluster.ConfirmAsync(
            parsed, driver, wanted.Settings, scenario: null, avoidance => wanted.MayMeet(avoidance, faults),
            startsNodes: Abilities is null, stop);
        wanted = ReadWanted(parsed, avoid);
        var (machine, node) = wanted.NeedsProbe
            ? Abilities ?? await ProbeAsync(parsed, driver, wanted.Settings, stop)
            : (MachineAbilities.OfProcesses, NodeSupport.Everything);
        var plan = wanted.Generate(driver.Driver, machine, node, faults);
        files.CheckUsedBy(plan, parsed.InvocationConfiguration.Output);
        return _cluster.Read(parsed, driver, files.AddTo(plan), name) with { KnownIssues = known };
    }

    private async Task<(MachineAbilities Machine, NodeSupport Node)> ProbeAsync(
        ParseResult parsed, DriverChoice driver, PlanSettings settings, CancellationToken stop)
    {
        var probe = _cluster.Read(parsed, driver, NodeSupport.EmptyPlan(settings), NodeSupport.FolderName);
        var node = await NodeSupport.ProbeAsync(probe, parsed.InvocationConfiguration.Output, stop);
        return (probe.Engines.IsEmpty ? await NodeSupport.ProbeMachineAsync(driver.Driver, stop) : SeveralHosts, node);
    }
}
