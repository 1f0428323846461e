using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>Samples the nodes and the machine's load into <c>resources.jsonl</c>.</summary>
/// <param name="folder">The run's folder; null to sample nothing.</param>
internal sealed class ResourceSampler(ICluster cluster, RunClock clock, string? folder)
{
    /// <summary>The pause after a reading as a multiple of its duration, which bounds the sampling overhead.</summary>
    private const int PauseFactor = 300;

    /// <summary>
    /// The maximum pause in sampling intervals, since a reading may be slow only because its node was paused.
    /// </summary>
    private const int MaxIntervals = 6;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DetailInterval = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();

    public Task WatchAsync(CancellationToken cancellationToken)
    {
        var nodes = cluster.Nodes.Where(node => node.Meter is not null).ToList();
        return folder is null || nodes.Count == 0 ? Task.CompletedTask : Task.WhenAll(
        [
            WatchMachineAsync(cancellationToken),
            .. nodes.Select(node => WatchAsync(node, node.Meter!.ReadProcessAsync, Interval, cancellationToken)),
            .. nodes.Select(node => WatchAsync(node, node.Meter!.ReadDetailsAsync, DetailInterval, cancellationToken)),
        ]);
    }

    private async Task WatchAsync(
        INode node, Func<CancellationToken, Task<ResourceUse?>> read, TimeSpan interval, CancellationToken stop)
    {
        // The first reading also compiles code, so the faster of the last two counts.
        var (last, before) = (0L, 0L);
        while (true)
        {
            var pause = TimeSpan.FromSeconds(Math.Min(last, before) / 1e9 * PauseFactor);
            await Task.Delay(interval * Math.Clamp(pause / interval, 1, MaxIntervals), clock.Time, stop);
            var start = clock.Nanoseconds;
            if (node.State == NodeState.Running && await read(stop) is { } use)
            {
                (last, before) = (clock.Nanoseconds - start, last);
                Append(new ResourceSample(clock.Nanoseconds) { Node = node.Id, Use = use, ReadSeconds = last / 1e9 });
            }
        }
    }

    private async Task WatchMachineAsync(CancellationToken stop)
    {
        while (true)
        {
            Append(new ResourceSample(clock.Nanoseconds)
            {
                CpuPressureSeconds = ReadPressure("cpu"),
                IoPressureSeconds = ReadPressure("io"),
                Processors = Environment.ProcessorCount,
            });
            await Task.Delay(Interval, clock.Time, stop);
        }
    }

    /// <summary>
    /// Returns a resource's cumulative stall time in seconds, or null if the kernel lacks pressure stall information.
    /// </summary>
    private static double? ReadPressure(string resource)
    {
        try
        {
            var total = File.ReadAllText($"/proc/pressure/{resource}").Split('\n')[0].Split('=')[^1];
            return long.TryParse(total, CultureInfo.InvariantCulture, out var microseconds) ? microseconds / 1e6 : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private void Append(ResourceSample sample)
    {
        try
        {
            lock (_lock)
                File.AppendAllText(Path.Combine(folder!, ResourceFile.Name), ResourceFile.Format(sample));
        }
        catch (IOException)
        {
            // A full store is reported by its own watch.
        }
    }
}
