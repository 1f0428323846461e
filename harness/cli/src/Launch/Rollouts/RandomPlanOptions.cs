using System.Collections.Immutable;
using System.CommandLine;
using System.Security.Cryptography;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The options for generating a random plan, shared by <c>rollout</c> and campaigns.</summary>
internal sealed class RandomPlanOptions(ImmutableArray<Fault> faults)
{
    public const string OptionalFaults = "--optional-faults";

    private readonly LoadOptions _load = new();
    private readonly NodeSetupOptions _setup = new();

    private readonly Option<ulong?> _seed = new("--seed")
    {
        Description = "Seed of the random plan; the same seed gives the same plan. [default: random]",
    };

    private readonly GeneratorOption _generator = new(
        "How the plan is made. classic injects one fault at a time. swarm overlaps faults, repeats key operations, "
        + "and draws the faults, workloads, sizes and tuning that you do not give.",
        Generator.Classic,
        Generator.Swarm);

    private readonly Option<string> _faults = new("--faults")
    {
        Description = "Faults to inject: all, none, or a list of faults and their groups; "
            + $"a leading dash excludes a name. {Executable.Name} faults lists all {faults.Length}. "
            + "From all or a group, the plan takes as many as fit the time limit.",
        DefaultValueFactory = _ => FaultNames.Everything,
    };

    private readonly Option<bool> _optional = new(OptionalFaults)
    {
        Description = "A fault that --faults names does not make the run unknown if it has no visible effect.",
    };

    private Command? _parser;

    public IEnumerable<Option> All => [_seed, _generator, .. _load.All, _faults, _optional, .. _setup.All];

    /// <param name="usual">The settings that the options are merged into.</param>
    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    public RandomPlanRequest Read(ParseResult parsed, PlanSettings usual) => new()
    {
        Seed = parsed.GetValue(_seed) ?? (ulong)RandomNumberGenerator.GetInt32(int.MaxValue),
        Generator = _generator.Read(parsed),
        Faults = parsed.GetRequiredValue(_faults),
        FaultsAreOptional = parsed.GetValue(_optional),
        Setup = _setup.Read(parsed).ApplyTo(usual),
        Load = _load.Read(parsed),
    };

    /// <inheritdoc cref="Read"/>
    public RandomPlanRequest Parse(IReadOnlyList<string> arguments, PlanSettings usual)
    {
        if (_parser is null)
        {
            _parser = new Command("rollout");
            foreach (var option in All)
                _parser.Add(option);
        }

        var parsed = _parser.Parse(arguments, new ParserConfiguration { ResponseFileTokenReplacer = null });
        return parsed.Errors is [var error, ..] ? throw new BadInputException(error.Message) : Read(parsed, usual);
    }
}
