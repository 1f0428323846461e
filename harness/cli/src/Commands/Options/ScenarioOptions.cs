using System.CommandLine;
using System.Security.Cryptography;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>Defines the options of <c>scenario</c> and parses them into run requests.</summary>
internal sealed class ScenarioOptions
{
    private readonly Argument<string> _scenario = new("name")
    {
        Description = $"A built-in scenario ({Executable.Name} scenarios lists them), a scenario file (FILE.json), or "
            + $"a planted defect, which runs its scenario.",
    };
    private readonly ClusterOptions _cluster = new();
    private readonly RequestsOption _requests = new();
    private readonly NodeSetupOptions _setup = new();
    private readonly Option<ulong?> _seed = new("--seed") { Description = "Seeds the choices of the clients and the scenario. [default: the file's seed, otherwise random]" };

    private readonly Option<int?> _timeLimit = new("--time-limit")
    {
        Description = "Duration of the scenario soak, in seconds or with units, as in 2h. [default: 2700]",
        CustomParser = given => SecondsOption.ParseSeconds<int>(given),
        HelpName = SecondsOption.HelpName,
    };

    public RepeatOption Repeat { get; } = new("Number of runs, each with the next seed.");

    public Argument<string> Argument => _scenario;

    public IEnumerable<Option> All => [_seed, _timeLimit, Repeat.Option, .. _setup.All, _requests, .. _cluster.All];

    /// <summary>Returns one run request per <c>--repeat</c>, with consecutive seeds.</summary>
    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    public async Task<IReadOnlyList<RolloutRequest>> ReadAsync(
        ParseResult parsed, CancellationToken stop, bool isDryRun = false)
    {
        var (scenario, defect) = await FindAsync(parsed.GetRequiredValue(_scenario), stop);
        if (parsed.GetValue(_timeLimit) is { } seconds)
            scenario = WithLength(parsed.GetRequiredValue(_scenario), seconds);
        var repeat = Repeat.Read(parsed);
        var driver = await _cluster.FindDriverAsync(parsed, stop);
        var first = parsed.GetValue(_seed) ?? scenario.Seed ?? (ulong)RandomNumberGenerator.GetInt32(int.MaxValue);
        var setup = _setup.Read(parsed);
        if (defect is not null && setup.ApplyTo(ScenarioSetup.Usual).Defect is null && !_cluster.NamesNode(parsed))
            setup = setup.Then(defect.PlantIn);
        var files = _requests.Read(parsed);

        // Planning comes first, so that bad input is refused before anything starts.
        var draft = _cluster.Read(parsed, driver, scenario.PlanOf(first, setup), scenario.Name).Plan.Settings;
        var nodes = setup.ApplyTo(ScenarioSetup.Usual) with { Nodes = draft.Nodes, Upgrades = draft.Upgrades };
        var drafts = ListPlans(setup);
        var (known, avoid) = await _cluster.ConfirmAsync(
            parsed, driver, nodes, scenario.Name, one => drafts.Exists(plan => AvoidanceForecast.Concerns(one, plan)),
            !isDryRun, stop);
        var plans = ListPlans(setup.Avoiding(avoid)).ConvertAll(files.AddTo);
        files.CheckUsedBy(plans[0], parsed.InvocationConfiguration.Output);
        return plans.ConvertAll(plan =>
            _cluster.Read(parsed, driver, plan, scenario.Name) with { KnownIssues = known });

        List<Plan> ListPlans(Overrides own) =>
            [.. Enumerable.Range(0, repeat).Select(run => scenario.PlanOf(unchecked(first + (ulong)run), own))];
    }

    /// <summary>
    /// Resolves a file path, built-in scenario or defect name. A defect is returned with its scenario.
    /// </summary>
    private static async Task<(Source Scenario, PlantedDefect? Defect)> FindAsync(string name, CancellationToken stop)
    {
        if (ScenarioFile.IsPath(name))
        {
            var file = ScenarioFile.Read(name);
            return (new Source(file.Name, file.Seed, file.PlanOf), null);
        }

        if (Find(name) is { } scenario)
            return (scenario, null);
        var defects = File.Exists(NodeBinary.Default) ? await NodeDefects.ListAsync(NodeBinary.Default, stop) : [];
        var defect = defects.FirstOrDefault(defect => defect.IsNamed(name));
        var names = ScenarioCatalogue.All.Select(scenario => scenario.Name).Concat(defects.Select(one => one.Name));
        return defect is not null && Find(defect.Scenario) is { } shown
            ? (shown, defect)
            : throw new BadInputException($"the scenario {name} is unknown: " + (NameHint.Suggest(name, names)
                ?? $"use a file ending in .json, or a name from {Executable.Name} scenarios or {Executable.Name} defects."));
    }

    private static Source WithLength(string name, int seconds)
    {
        var scenario = ScenarioCatalogue.WithLength(name, TimeSpan.FromSeconds(seconds))
            ?? throw new BadInputException($"{name} takes as long as its steps do: leave out --time-limit.");
        return new Source(name, Seed: null, (seed, setup) => scenario.PlanOf(seed, setup.ApplyTo(ScenarioSetup.Usual)));
    }

    private static Source? Find(string name) => ScenarioCatalogue.All
        .Where(scenario => scenario.Name == name)
        .Select(scenario => new Source(name, Seed: null, (seed, setup) => scenario.PlanOf(seed, setup.ApplyTo(ScenarioSetup.Usual))))
        .FirstOrDefault();

    /// <summary>A built-in scenario or a file.</summary>
    private sealed record Source(string Name, ulong? Seed, Func<ulong, Overrides, Plan> PlanOf);
}
