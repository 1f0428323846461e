using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>scenario NAME</c>: one kind of mistake, as fast as it can be shown.</summary>
internal static class ScenarioCommand
{
    private const string Summary = "Run one scenario: a short, fixed sequence of faults and rollout steps that targets one kind of bug. "
        + "The report says which expectations held. Exit codes: 0 valid, 1 invalid, 2 unknown.";

    public static Command Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var options = new ScenarioOptions();
        var command = new Command("scenario", Summary) { options.Argument };
        foreach (var option in options.All)
            command.Add(option);
        command.SetAction(async (parsed, stop) =>
        {
            var worst = 0;
            foreach (var request in await options.ReadAsync(parsed, stop))
            {
                worst = Worst(worst, await RolloutRun.RunAsync(request, faults, parsed.InvocationConfiguration.Output, signals));
                if (stop.IsCancellationRequested)
                    break;
            }

            return worst;
        });
        return command;
    }

    /// <summary>Proven wrong counts more than unknown, and that more than valid.</summary>
    private static int Worst(int one, int other) => one == ExitCode.Invalid || other == ExitCode.Invalid ? ExitCode.Invalid : Math.Max(one, other);
}
