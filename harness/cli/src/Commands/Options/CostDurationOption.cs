using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The option that sets the duration of a performance measurement.</summary>
internal sealed class CostDurationOption : Option<string?>
{
    public CostDurationOption(string name)
        : base(name) => Description = "How long to measure cost, such as 90s or 10m. [default: 100s]";

    /// <exception cref="BadInputException">The value is no duration, or too long.</exception>
    public TimeSpan Read(ParseResult parsed)
    {
        var duration = parsed.GetValue(this) is { } text ? Budget.Parse(text, Name) : CostRequest.DefaultDuration;
        return duration <= CostRequest.MaxDuration
            ? duration
            : throw new BadInputException($"{Name} is too long: give at most 1h.");
    }
}
