using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Shrinking;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>shrink DIRECTORY</c>: minimizes the plan of an invalid run while preserving its failure.</summary>
internal static class ShrinkCommand
{
    private const string Summary = "Find the smallest plan that reproduces the cause of an invalid run: fewer faults and clients, less time. "
        + "It is saved as plan.min.json in the run's folder. The same command resumes an interrupted search. "
        + "A wrong answer of a model-based workload is first shrunk to a few requests, in requests.min.txt. "
        + "Exit codes: 0 if a run reproduced the cause, even if the budget then ran out; 2 if none did.";

    public static Command Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var options = new ShrinkOptions(faults);
        var command = new Command("shrink", Summary) { options.Argument };
        foreach (var option in options.All)
            command.Add(option);
        command.SetAction(async (parsed, stop) => await ShrinkSession.RunAsync(await options.ReadAsync(parsed, stop), faults, parsed.InvocationConfiguration.Output, signals));
        return command;
    }
}
