using System.CommandLine;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <param name="runs">The first sentence of its help.</param>
internal sealed class RepeatOption(string runs)
{
    public Option<int> Option { get; } = new("--repeat")
    {
        Description = $"{runs} The worst verdict counts. With --against, the runs can prove a fix.",
        DefaultValueFactory = _ => 1,
    };

    public int Read(ParseResult parsed) => parsed.GetValue(Option) is var count
        && count is >= 1 and <= Statistics.MaxRepeats
        ? count
        : throw new BadInputException($"--repeat {count} is out of range: give 1 to {Statistics.MaxRepeats}.");
}
