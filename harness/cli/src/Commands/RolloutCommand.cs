using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>
/// <c>rollout</c>: runs a cluster through the encryption rollout under load and faults, then checks it.
/// </summary>
internal static class RolloutCommand
{
    private const string Summary = "Run a cluster through the whole encryption rollout under client load and injected faults, then check the client history "
        + "and the nodes' disks. Exit codes: 0 valid, 1 invalid, 2 unknown. Ctrl-C heals the faults, checks the run so far and cleans up; a second Ctrl-C only cleans up.";

    public static Command Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var options = new RolloutOptions(faults);
        var command = new Command("rollout", Summary);
        var repeat = new RepeatOption("Number of runs of the same plan.");
        var series = new SeriesOptions(repeat);
        foreach (var option in options.All.Append(repeat.Option).Concat(series.All))
            command.Add(option);
        command.SetAction((parsed, stop) => new SeriesSession(parsed, faults, signals).RunAsync(series, async () =>
        {
            if (series.Bisects(parsed) && parsed.GetValue<string?>("--plan") is null)
                throw new BadInputException("--bisect replays a run: add --plan with its plan.json.");
            var count = repeat.Read(parsed);
            return [.. Enumerable.Repeat(await options.ReadAsync(parsed, stop), count)];
        }));
        return command;
    }
}
