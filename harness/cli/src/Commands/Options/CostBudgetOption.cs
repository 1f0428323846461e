using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The option that overrides the allowed regression of a performance metric, in percent.</summary>
internal sealed class CostBudgetOption : Option<string[]>
{
    private static readonly string Names = string.Join(", ", CostMeasure.Defaults.Select(measure => measure.Name));

    public CostBudgetOption(string name)
        : base(name)
    {
        Description = $"By how much a measure may be worse, or none. Can be repeated. The measures are {Names}.";
        HelpName = "MEASURE=PERCENT";
    }

    /// <exception cref="BadInputException">A value cannot be used, or no budget is left.</exception>
    public ImmutableArray<CostMeasure> Read(ParseResult parsed, ImmutableArray<CostMeasure> defaults)
    {
        var measures = (parsed.GetValue(this) ?? []).Aggregate(defaults, SetBudget);
        return measures.Any(measure => measure.Budget is not null)
            ? measures
            : throw new BadInputException($"{Name} leaves nothing to decide: keep at least one budget.");
    }

    private ImmutableArray<CostMeasure> SetBudget(ImmutableArray<CostMeasure> measures, string text)
    {
        if (text.Split('=') is not [var name, var value] || !measures.Any(measure => measure.Name == name))
            throw new BadInputException($"{Name} {text} is not valid: write MEASURE=PERCENT with one of {Names}.");
        var old = measures.First(measure => measure.Name == name);
        var isNumber =
            double.TryParse(value.TrimEnd('%'), NumberStyles.Float, CultureInfo.InvariantCulture, out var percent);
        return value == "none" || (isNumber && percent is >= 0 and < 100)
            ? measures.Replace(old, old with { Budget = isNumber ? percent : null })
            : throw new BadInputException($"{Name} {text} is out of range: give a percentage below 100, or none.");
    }
}
