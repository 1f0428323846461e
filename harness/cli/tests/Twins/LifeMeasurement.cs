using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

/// <summary>Measures the suite's own CPU time for each step of a life, and its memory at ten times the steps.</summary>
[Explicit("It measures, and asserts no time: make bench runs it.")]
[Category("Measurement")]
internal sealed class LifeMeasurement
{
    private const int FewSteps = 40;

    [Test]
    public async Task MeasureGuards()
    {
        using var disks = TemporaryFolder.Create("lives");
        var lanes = CreateLanes(disks.Path);
        var cases = GuardTable.Cases.Where(one => !one.Life.HasVoters).Where((_, at) => at % 4 == 0).ToList();
        var (stop, cpu, exits) = (CancellationToken.None, Environment.CpuUsage.TotalTime, 0);

        await Task.WhenAll(lanes.Select(async (lane, number) =>
        {
            await using (lane)
            {
                foreach (var one in cases.Where((_, at) => at % lanes.Count == number))
                {
                    foreach (var life in one.Life.ListPrefixes(after: one.Phase.Depth).Where(life => !life.IsStopped))
                    {
                        if ((await lane.RunAsync(life, TrialKind.First, stop)).Candidate.HasExit)
                            Interlocked.Increment(ref exits);
                    }
                }
            }
        }));

        var each = (Environment.CpuUsage.TotalTime - cpu).TotalMilliseconds / cases.Count;
        Assert.That(exits, Is.GreaterThan(cases.Count / 4), "too few guards have fired");
        await TestContext.Progress.WriteLineAsync($"  lives: {each:0.0} CPU ms for each of {cases.Count} guard cases");
    }

    [Test]
    public async Task Measure()
    {
        using var disks = TemporaryFolder.Create("lives");
        using var end = new CancellationTokenSource();
        using var queue = MachineQueue.Open(Timeout.InfiniteTimeSpan, disks.Path, TextWriter.Null, end.Token);
        await using var lanes = new LifeLanes(
            queue, lane => new(null, LiveLifeTests.CreateRunner($"{disks.Path}/{lane}")), builds: 1);
        var comparison = new LifeComparison(lanes, new([], []), TimeProvider.System) { Budget = TimeSpan.FromHours(1) };
        var running = comparison.RunAsync(new("expected", "actual", 1), end.Token);

        var (few, many) = (await SampleAsync(FewSteps), await SampleAsync(10 * FewSteps));
        await end.CancelAsync();
        await running;

        Assert.That(many.Steps, Is.GreaterThanOrEqualTo(10 * FewSteps));
        await TestContext.Progress.WriteLineAsync(
            $"  lives: {(many.Cpu - few.Cpu).TotalMilliseconds / (many.Steps - few.Steps):0.0} CPU ms for each step; "
            + $"{many.Bytes >> 20} MB after {many.Steps} steps, {(double)many.Bytes / few.Bytes:0.00} times that after {few.Steps}");

        async Task<(int Steps, TimeSpan Cpu, long Bytes)> SampleAsync(int steps)
        {
            while (comparison.Coverage.Steps < steps && !running.IsCompleted)
                await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, end.Token);
            var cpu = Environment.CpuUsage.TotalTime;
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            return (comparison.Coverage.Steps, cpu, Environment.WorkingSet);
        }
    }

    private static List<LifeLane> CreateLanes(string folder) =>
    [
        .. Enumerable.Range(1, Environment.ProcessorCount + 1)
            .Select(lane => new LifeLane(null, LiveLifeTests.CreateRunner($"{folder}/{lane}"))),
    ];
}
