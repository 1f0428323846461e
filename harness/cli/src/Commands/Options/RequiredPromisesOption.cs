using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>
/// The <c>--require-promises</c> option, which lists the guarantees that must be tested and hold for a valid verdict.
/// </summary>
internal sealed class RequiredPromisesOption : Option<string[]>
{
    public RequiredPromisesOption()
        : base("--require-promises")
    {
        HelpName = "ids";
        Arity = ArgumentArity.OneOrMore;
        Description = "Comma-separated promises that must be kept, or all; all,-ID leaves one out. The verdict is "
            + "invalid if one is broken, even by a known issue, and unknown if one is not tested.";
    }

    /// <exception cref="BadInputException">An id is unknown, or the option selects no promise.</exception>
    public ImmutableArray<string> Read(ParseResult parsed)
    {
        if (parsed.GetValue(this) is not { Length: > 0 } lists)
            return [];
        var names = string.Join(',', lists)
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return names.Length > 0 && NameChoice.Read("promise", [.. names], PromiseCatalogue.Ids) is [_, ..] ids
            ? ids
            : throw new BadInputException($"{Name} selects no promise: give all, or ids such as store-encrypted.");
    }
}
