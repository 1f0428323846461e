using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>
/// Injects sleeps at one node's instrumentation points. Every point is enabled once, to reach code that runs only once.
/// The least-hit points are then re-enabled, limiting sleep to 30 % of the time.
/// </summary>
internal sealed class DelayRotation(NodePoints node, ImmutableArray<Point> points)
{
    private const double SleepShare = 0.3;

    /// <summary>The maximum number of points re-armed in one step when catching up after a delay.</summary>
    private const int MaxBatch = 8;

    private readonly Dictionary<Point, int> _sleeps = points.ToDictionary(point => point, _ => 0);
    private readonly HashSet<Point> _armed = [];
    private List<Point> _next = [.. points];

    /// <summary>The target interval between injected sleeps.</summary>
    public static TimeSpan Period { get; } = TimeSpan.FromMilliseconds(PointProtocol.SleepMilliseconds / SleepShare);

    /// <summary>Arms the next points, and returns those that have slept since the last step.</summary>
    public async Task<List<Point>> StepAsync(TimeSpan sinceLastStep)
    {
        var slept = Collect(await node.SetAsync(_next, Gate.Sleep, CancellationToken.None));
        _armed.UnionWith(_next);
        var batch = (int)Math.Clamp(sinceLastStep / Period, 1, MaxBatch);
        _next = [.. points.Except(_armed).OrderBy(point => _sleeps[point]).Take(batch)];
        return slept;
    }

    /// <summary>Disarms all points, and returns those that have slept since the last step.</summary>
    public async Task<List<Point>> EndAsync() =>
        Collect(await node.SetAsync(_armed, Gate.Unseen, CancellationToken.None));

    private List<Point> Collect(Gate[] gates)
    {
        var slept = _armed.Where(point => gates[point.Id] == Gate.Executed).ToList();
        slept.ForEach(point => _sleeps[point]++);
        _armed.RemoveWhere(point => gates[point.Id] != Gate.Sleep);
        return slept;
    }
}
