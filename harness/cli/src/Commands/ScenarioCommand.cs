using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>scenario NAME</c>: runs a short, scripted test that targets one kind of bug.</summary>
internal static class ScenarioCommand
{
    private const string Summary = "Run one scenario: a short, fixed sequence of faults and rollout steps that targets one kind of bug. "
        + "The report says which expectations held. Exit codes: 0 valid, 1 invalid, 2 unknown.";

    public static Command Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var options = new ScenarioOptions();
        var dryRun = new Option<bool>("--dry-run")
        {
            Description = "Checks the scenario and the options, and says what would run, without starting a cluster.",
        };
        var command = new Command("scenario", Summary) { options.Argument, dryRun };
        var series = new SeriesOptions(options.Repeat);
        foreach (var option in options.All.Concat(series.All))
            command.Add(option);
        command.SetAction((parsed, stop) => parsed.GetValue(dryRun)
            ? DescribeAsync(options, parsed, stop)
            : new SeriesSession(parsed, faults, signals).RunAsync(series, () => options.ReadAsync(parsed, stop)));
        return command;
    }

    private static async Task<int> DescribeAsync(ScenarioOptions options, ParseResult parsed, CancellationToken stop)
    {
        var plan = (await options.ReadAsync(parsed, stop, isDryRun: true))[0].Plan;
        parsed.InvocationConfiguration.Output.WriteLine(
            $"{PlanText.Of(plan)}\nThe scenario is well formed. Nothing was run.");
        return ExitCode.Valid;
    }
}
