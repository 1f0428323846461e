using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>
/// Adapts timeouts and the write rate to the latency of acknowledged writes. Ignores timeouts, which may come from a
/// fault during which clients must keep trying. Thread-safe.
/// </summary>
/// <param name="profile">The latency that was measured without load.</param>
internal sealed class Backpressure(NodeProfile profile)
{
    private const int Window = 15;
    private const double MaxTimeoutFactor = 5;

    /// <summary>
    /// How many write latencies a request timeout (normally about one second) should cover, for an idle and a loaded
    /// cluster.
    /// </summary>
    private const int IdleWritesPerTimeout = 20, LoadedWritesPerTimeout = 8;

    private static readonly TimeSpan SlowWrite = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Queue<TimeSpan> _latencies = new(Enumerable.Repeat(profile.WriteLatency, Window));

    /// <summary>The least time between the starts of two operations of one worker.</summary>
    public TimeSpan MinInterval => profile.WriteLatency * 2;

    public double TimeoutFactor => Math.Clamp(
        Math.Max(profile.WriteLatency.TotalSeconds * IdleWritesPerTimeout, Median.TotalSeconds * LoadedWritesPerTimeout),
        1,
        MaxTimeoutFactor);

    /// <summary>How long a worker waits after a write, so that the cluster can work off its backlog.</summary>
    public TimeSpan PauseAfterWrite => Median switch
    {
        var median when median < SlowWrite => TimeSpan.Zero,
        var median => median < MaxPause ? median : MaxPause,
    };

    private TimeSpan Median
    {
        get
        {
            lock (_lock)
                return _latencies.Order().ElementAt(Window / 2);
        }
    }

    public void AddAcknowledgedWrite(TimeSpan latency)
    {
        lock (_lock)
        {
            _latencies.Dequeue();
            _latencies.Enqueue(latency);
        }
    }
}
