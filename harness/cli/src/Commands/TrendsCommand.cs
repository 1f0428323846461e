using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Launch.Archives;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Trends;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>trends</c>: reports failures, flakiness and performance across archived runs.</summary>
internal static class TrendsCommand
{
    private const int DefaultLast = 1_000;
    private const int MaxCosts = 30;

    public static Command Create()
    {
        var archive = new ArchiveOption();
        var store = new Option<string>("--store") { Description = "Folder of all runs.", DefaultValueFactory = _ => StoreLocation.Default };
        var last = new Option<int>("--last") { Description = "Number of most recent runs to include.", DefaultValueFactory = _ => DefaultLast };
        var command = new Command(
            "trends",
            "Show when each cause was first and last seen, which scenarios are flaky, and the throughput and latency "
                + "of each phase by build.") { archive, store, last };
        command.SetAction((parsed, stop) => PrintAsync(
            archive.ReadOrStore(parsed, parsed.GetRequiredValue(store)),
            parsed.GetRequiredValue(store),
            parsed.GetValue(last),
            parsed.InvocationConfiguration.Output,
            stop));
        return command;
    }

    private static async Task<int> PrintAsync(
        IArchive archive, string store, int last, TextWriter output, CancellationToken stop)
    {
        if (last < 1)
            throw new BadInputException($"--last {last} is out of range: give 1 or more.");
        var runs = await archive.ReadRunsAsync(last, stop);
        if (runs.IsEmpty)
            throw new BadInputException($"the archive {archive.Address} is empty: start a run, or add stored runs with {Executable.Name} archive.");
        foreach (var line in TrendsText.Lines(runs, await archive.ReadSpeedsAsync(last, stop)))
            output.WriteLine(line);
        var costs = archive is SqlArchive sql ? await CostTable.ReadAsync(sql, Math.Min(last, MaxCosts), stop) : [];
        foreach (var line in CostText.FormatTrend(costs))
            output.WriteLine(line);
        if (UnarchivedRuns.Describe(store, runs, last) is { } missing)
            output.WriteLine(missing);
        return ExitCode.Valid;
    }
}
