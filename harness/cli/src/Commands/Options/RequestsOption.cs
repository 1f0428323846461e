using System.CommandLine;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

internal sealed class RequestsOption : Option<string[]>
{
    public RequestsOption()
        : base("--requests")
    {
        Description = "Adds the rows of this file to the request tables. Dense runs send its races, and twins its "
            + "other sections. Can be repeated.";
        HelpName = "FILE";
        Arity = ArgumentArity.OneOrMore;
    }

    /// <exception cref="BadInputException">A file cannot be read, or has no rows.</exception>
    public RequestFiles Read(ParseResult parsed) =>
        new([.. (parsed.GetValue(this) ?? []).Select(path => (path, OptionFile.Read(this, path)))])
        {
            AreFromCommandLine = ProjectOptions.IsOnCommandLine(parsed, this),
        };
}
