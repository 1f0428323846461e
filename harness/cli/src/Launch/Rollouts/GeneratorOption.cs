using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal sealed class GeneratorOption : Option<string?>
{
    private readonly Generator[] _choices;

    /// <param name="choices">The default first.</param>
    public GeneratorOption(string description, params Generator[] choices)
        : base("--generator")
    {
        _choices = choices;
        Description = $"{description} [default: {NameOf(choices[0])}]";
    }

    public Generator Read(ParseResult parsed)
    {
        if (parsed.GetValue(this) is not { } name)
            return _choices[0];
        return Array.FindIndex(_choices, choice => NameOf(choice) == name) is >= 0 and var index
            ? _choices[index]
            : throw new BadInputException($"{Name} {name} is unknown: use {string.Join(" or ", _choices.Select(NameOf))}.");
    }

    private static string NameOf(Generator generator) => $"{generator}".ToLowerInvariant();
}
