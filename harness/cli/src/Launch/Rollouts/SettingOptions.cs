using System.CommandLine;
using System.CommandLine.Parsing;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>A table of options, each with its effect on a plan's settings.</summary>
internal abstract class SettingOptions
{
    private readonly List<(Option Option, Func<OptionResult, PlanSettings, PlanSettings> Apply)> _rows = [];

    public IEnumerable<Option> All => _rows.Select(row => row.Option);

    /// <summary>Returns overrides for the options given explicitly. Default values only appear in the help.</summary>
    public Overrides Read(ParseResult parsed)
    {
        var overrides = Overrides.None;
        foreach (var (option, apply) in _rows)
        {
            if (parsed.GetResult(option) is not { Implicit: false } given)
                continue;
            var arguments = given.Tokens.Select(token => option.Name == MaskedVariables.Option
                ? MaskedVariables.FormatArgument(token.Value)
                : $"{option.Name}={token.Value}").DefaultIfEmpty(option.Name);

            // Applying it once refuses a bad value before anything is started. An option that returns the very
            // settings that it got has no effect, and is not repeated in printed commands.
            var before = overrides.ApplyTo(RandomPlans.Defaults);
            if (!ReferenceEquals(apply(given, before), before))
                overrides = overrides.Then(settings => apply(given, settings), arguments);
        }

        return overrides;
    }

    protected Option<T> Add<T>(string name, string description, Func<PlanSettings, T, PlanSettings> apply)
    {
        var option = new Option<T>(name) { Description = description };
        _rows.Add((option, (given, settings) => apply(settings, given.GetRequiredValue(option))));
        return option;
    }

    protected void Add<T>(string name, T usual, string description, Func<PlanSettings, T, PlanSettings> apply) =>
        Add(name, description, apply).DefaultValueFactory = _ => usual;
}
