using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.CodeCoverage;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>coverage</c>: lists the branches of a node that no run executed.</summary>
internal static class CoverageCommand
{
    public static Command Create(Signals signals)
    {
        var paths = new Argument<string[]>("paths")
        {
            Description = "Folders with the counters of one Go -cover build, or Cobertura reports. They are added up.",
            Arity = ArgumentArity.OneOrMore,
        };
        var command = new Command("coverage", "List the branches of a node's code that no run executed.") { paths };
        command.SetAction(async (parsed, _) =>
        {
            var given = parsed.GetRequiredValue(paths);
            if (Array.Find(given, path => !Path.Exists(path)) is { } missing)
                throw new BadInputException($"'{missing}' does not exist: check the path.");
            var lines = given.All(Directory.Exists)
                ? await GoCounters.ReadAsync(given, signals.Stop)
                : CoberturaFile.Read(given);
            foreach (var line in new BranchReport(lines).Format())
                parsed.InvocationConfiguration.Output.WriteLine(line);
        });
        return command;
    }
}
