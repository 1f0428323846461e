using System.Collections.Immutable;
using System.CommandLine;
using System.Security.Cryptography;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>The options of <c>rollout</c>, and how they become a request.</summary>
/// <param name="faults">Everything that can go wrong.</param>
internal sealed class RolloutOptions(ImmutableArray<Fault> faults)
{
    private static readonly PlanSettings Defaults = RandomPlans.Defaults;

    /// <summary>Disks and clocks of other hosts are out of reach. Their links are probed when the run begins.</summary>
    private static readonly MachineAbilities SeveralHosts =
        MachineAbilities.OfContainers with { PowerObstacle = "the nodes run on other hosts", ClockObstacle = "the nodes run on other hosts" };

    private readonly ClusterOptions _cluster = new();
    private readonly Option<int> _nodes = new("--nodes")
    {
        Description = "Number of nodes, 1 to 9.",
        DefaultValueFactory = _ => Defaults.Nodes
    };
    private readonly Option<ulong?> _seed = new("--seed") { Description = "Seed of the random plan; the same seed gives the same plan. [default: random]" };
    private readonly Option<int> _timeLimit = new("--time-limit")
    {
        Description = "Duration of the fault phase, in seconds.",
        DefaultValueFactory = _ => (int)Defaults.TimeLimit.TotalSeconds
    };

    private readonly Option<int> _rate = new("--rate")
    {
        Description = "Operations per second of all clients together.",
        DefaultValueFactory = _ => Defaults.Rate
    };

    private readonly Option<int> _concurrency = new("--concurrency")
    {
        Description = "Number of clients; they are assigned to the nodes round-robin.",
        DefaultValueFactory = _ => Defaults.Concurrency
    };
    private readonly GeneratorOption _generator = new(
        "How the plan is made. classic injects one fault at a time. swarm overlaps faults, repeats key operations, and draws "
        + "the faults, workloads, sizes and tuning that you do not give.",
        Generator.Classic,
        Generator.Swarm);

    private readonly NodeSetupOptions _setup = new();
    private readonly WorkloadOptions _workload = new();
    private readonly Option<string> _faults = new("--faults")
    {
        Description = $"Faults to inject: all, none, or a list of {FaultNames.List(faults)}, or of their groups; a leading dash excludes a name. {Executable.Name} faults describes them. From all or a group, the plan takes as many as fit the time limit.",
        DefaultValueFactory = _ => FaultNames.Everything,
    };

    private readonly Option<int> _captures = new("--captures")
    {
        Description = "Maximum number of disk captures of stopped or paused nodes during the run; all disks are captured at the end.",
        DefaultValueFactory = _ => Defaults.Captures,
    };

    private readonly Option<string?> _defect = new("--defect") { Description = "Plants a defect in the reference node, to show that it is found; elastickv-node --help lists them." };
    private readonly Option<string?> _plan = new("--plan") { Description = "Replays the plan.json of an earlier run instead of generating a plan from a seed." };
    private readonly Option<string> _name = new("--name") { Description = "Name of the run's folder in the store.", DefaultValueFactory = _ => "rollout" };

    public IEnumerable<Option> All =>
    [
        _nodes,
        _seed,
        _generator,
        _timeLimit,
        _rate,
        _concurrency,
        .. _workload.All,
        _faults,
        _captures,
        _defect,
        .. _setup.All,
        _plan,
        _name,
        .. _cluster.All
    ];

    /// <summary>What a recorded plan settles, and therefore nobody may give beside it.</summary>
    private IEnumerable<Option> SettledByPlan =>
        [_nodes, _seed, _generator, _timeLimit, _rate, _concurrency, .. _workload.All, _faults, _captures, _defect, .. _setup.All];

    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    /// <exception cref="PlanException">The plan cannot be read or made.</exception>
    public async Task<RolloutRequest> ReadAsync(ParseResult parsed, CancellationToken stop)
    {
        var driver = await _cluster.FindDriverAsync(parsed, stop);
        var name = parsed.GetRequiredValue(_name);
        if (parsed.GetValue(_plan) is not { } file)
            return _cluster.Read(parsed, driver, await MakePlanAsync(parsed, driver, stop), name);
        var request = _cluster.Read(parsed, driver, ReadPlan(parsed, file), name);
        return request with { Recorded = new RunFolder(Path.GetDirectoryName(Path.GetFullPath(file))!).ReadSubject() };
    }

    private Plan ReadPlan(ParseResult parsed, string file)
    {
        foreach (var option in SettledByPlan)
        {
            if (parsed.GetResult(option) is { Implicit: false })
                throw new BadInputException($"{option.Name} is already set by the plan {file}: leave it out, or edit the plan.");
        }

        return PlanFile.Read(file, faults);
    }

    private async Task<Plan> MakePlanAsync(ParseResult parsed, DriverChoice driver, CancellationToken stop)
    {
        var settings = _workload.Read(parsed, _setup.Read(parsed).ApplyTo(Defaults) with
        {
            Nodes = _cluster.EngineCount(parsed) is > 0 and var engines ? engines : parsed.GetValue(_nodes),
            TimeLimit = TimeSpan.FromSeconds(parsed.GetValue(_timeLimit)),
            Rate = parsed.GetValue(_rate),
            Concurrency = parsed.GetValue(_concurrency),
            Captures = parsed.GetValue(_captures),
            Defect = parsed.GetValue(_defect),
            Upgrades = _cluster.Upgrades(parsed),
            Avoid = _cluster.Avoidances(parsed, driver, scenario: null),
        });
        var seed = parsed.GetValue(_seed) ?? (ulong)RandomNumberGenerator.GetInt32(int.MaxValue);
        var wanted = parsed.GetRequiredValue(_faults);
        if (_generator.Read(parsed) == Generator.Classic)
            return RandomPlans.Generate(seed, settings, wanted, driver.Driver, faults);

        if (settings.Upgrades)
            throw new BadInputException("a swarm plan upgrades no node: leave out --upgrade-from or --generator.");
        PlanLimits.Check(settings);
        FaultNames.Parse(wanted, driver.Driver, faults);
        var probe = _cluster.Read(parsed, driver, NodeSupport.EmptyPlan(settings), NodeSupport.FolderName);
        var support = await NodeSupport.ProbeAsync(probe, parsed.InvocationConfiguration.Output, stop);
        var machine = _cluster.EngineCount(parsed) > 0 ? SeveralHosts : await NodeSupport.AskMachineAsync(driver.Driver, stop);
        return new SwarmPlans(wanted, driver.Driver, machine, support, faults).Generate(seed, settings, drawn => KeepGiven(parsed, settings, drawn));
    }

    /// <summary>The drawn settings, but those that the user gave as they were given.</summary>
    private PlanSettings KeepGiven(ParseResult parsed, PlanSettings given, PlanSettings drawn)
    {
        return drawn with
        {
            Nodes = (_cluster.EngineCount(parsed) > 0 ? given : Of(_nodes)).Nodes,
            TimeLimit = Of(_timeLimit).TimeLimit,
            Rate = Of(_rate).Rate,
            Concurrency = Of(_concurrency).Concurrency,
            Captures = Of(_captures).Captures,
            Workload = Of(_workload.Workload).Workload,
            ValueSize = Of(_workload.Size).ValueSize,
            ValueShape = Of(_workload.Shape).ValueShape,
        };

        PlanSettings Of(Option option) => parsed.GetResult(option) is { Implicit: false } ? given : drawn;
    }
}
