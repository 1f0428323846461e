using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Scans;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Measures checking time relative to the run's length, and how time and memory scale with the number of operations.
/// Each check runs <c>judge</c> in a new process.
/// </summary>
internal sealed class JudgeBench(string nodeBinary, TextWriter output)
{
    private const ulong Seed = 1;
    private const double Megabyte = 1 << 20;
    private const double TargetBytes = 300 * Megabyte;

    /// <summary>
    /// How many times longer the larger benchmark run lasts. Duration grows more than request rate, which a small
    /// machine limits.
    /// </summary>
    private const int TimeFactor = 7;

    /// <summary>
    /// The factor by which the larger benchmark run raises the request rate. It allows for lost throughput, so that the
    /// run has ten times the operations.
    /// </summary>
    private const int RateFactor = 3;

    /// <param name="timeLimit">The duration of the smaller run.</param>
    public async Task RunAsync(TimeSpan timeLimit, CancellationToken cancellationToken)
    {
        output.WriteLine($"{MachineLoad.Now()}; timings are reliable only on an idle machine");
        using var store = TemporaryFolder.Create("bench");
        var usual = RandomPlans.Defaults with { TimeLimit = timeLimit };
        var small = await MeasureAsync("default run", usual, FaultNames.Everything, store.Path, cancellationToken);

        // Scans and snapshots read the whole store, so they would slow the nodes more and more.
        var larger = usual with
        {
            TimeLimit = timeLimit * TimeFactor,
            Rate = usual.Rate * RateFactor,
            Workload = string.Join(',', usual.Workload.Split(',').Where(name => name != ScansWorkload.Kind.Name)),
            SnapshotCount = usual.SnapshotCount * TimeFactor * RateFactor,
        };

        // Faults keep clients waiting: with them, ten times the operations would take twice as long.
        var large = await MeasureAsync("larger run", larger, "none", store.Path, cancellationToken);
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"checking takes {small.Check / small.Run:0.00} of the default run's length (target: 0.10) and "
            + $"{small.PeakBytes / TargetBytes:0.00} of {TargetBytes / Megabyte:0} MiB; at "
            + $"{(double)large.Operations / small.Operations:0.0} x the operations it takes {large.Check / small.Check:0.0} x the time "
            + $"and {large.PeakBytes / small.PeakBytes:0.0} x the memory"));
    }

    private async Task<Result> MeasureAsync(
        string name, PlanSettings settings, string faults, string store, CancellationToken cancellationToken)
    {
        var plan = RandomPlans.Generate(Seed, settings, faults, Driver.Process, FaultCatalogue.All);
        output.WriteLine($"{name}: {PlanText.Of(plan)}");
        var subject = new CampaignSubject(
            new DriverChoice(Driver.Process, "benchmark"), MachineAbilities.OfProcesses, Subjects.Name(Driver.Process, nodeBinary, image: null, commit: null));
        var judged = await new RunLauncher(FaultCatalogue.All)
            .RunAsync(subject.CreateRequest(plan, "bench", store), RunPurpose.Campaign, cancellationToken);
        var (time, peak, _) = await MeasuredCommand.RunAsync(["judge", judged.Folder.Root], cancellationToken);
        var result = new Result(
            judged.Verdict.Results.First(each => each.Checker == "stats").Looked["operations"],
            TimeSpan.FromSeconds(TimelineReader.ReadFile(judged.Folder.Timeline)[^1].Time / 1e9),
            time,
            peak);
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"  {VerdictName.Of(judged.Verdict.Verdict)}, {result.Operations} operations in {result.Run.TotalSeconds:0} s; "
            + $"checked in {time.TotalSeconds:0.0} s and {peak / Megabyte:0} MiB"));
        return result;
    }

    private sealed record Result(long Operations, TimeSpan Run, TimeSpan Check, double PeakBytes);
}
