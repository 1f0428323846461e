namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>Finds how much <see cref="WorkItem.Load"/> the machine carries, from its backlog.</summary>
/// <remarks>
/// This is additive increase and multiplicative decrease, as in TCP. A backlog of a few threads per core keeps the
/// cores busy. More only makes idle nodes run for longer, until heartbeats and time-outs are missed. A decrease starts
/// from the running load: items take a while to end, and the limit would otherwise fall to nothing meanwhile.
/// </remarks>
internal sealed class Capacity(int cores)
{
    public static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);

    /// <summary>The threads per core below which more work is admitted, and above which less.</summary>
    private const double LowBacklog = 4, HighBacklog = 8;

    /// <summary>The threads per core below which a core is often idle, and from which silence proves nothing.</summary>
    private const double IdleBacklog = 3, StarvingBacklog = 24;

    /// <summary>The weight of one reading in the mean, and the growth of the limit in one tick.</summary>
    private const double Smoothing = 0.1, IncreasePerCore = 0.01;

    /// <summary>The bounds of the limit, per core. The upper one is for a kernel that reports no backlog.</summary>
    private const double MinLimit = 0.25, FirstLimit = 1.5, MaxLimit = 3;

    /// <summary>The nodes per core that may be added in one tick. A start costs far more than an idle node.</summary>
    private const double StartsPerCore = 0.25;

    /// <summary>A tick that is this late shows that the suite itself has stood still.</summary>
    private static readonly TimeSpan Stall = TimeSpan.FromSeconds(1);

    private bool _hasStalled;
    private double _settledNodes;

    public double Limit { get; private set; } = FirstLimit * cores;

    /// <summary>The mean backlog of about the last second.</summary>
    public double Backlog { get; private set; }

    public bool IsBehind => _hasStalled || Backlog > StarvingBacklog;

    public bool HasIdleTime => Backlog < IdleBacklog;

    /// <summary>Checks whether so many nodes are new that their cost may not yet show in the backlog.</summary>
    public bool IsSettling(int nodes) => nodes >= _settledNodes + (2 * cores);

    /// <param name="sinceLast">The time since the last reading.</param>
    /// <param name="load">The load of the running items.</param>
    /// <param name="isLimiting">Whether an item waits only for this limit. An unused limit does not grow.</param>
    public void Add(double backlog, TimeSpan sinceLast, double load, int nodes, bool isLimiting)
    {
        _settledNodes = Math.Min(nodes, _settledNodes + (StartsPerCore * cores));
        Backlog += Smoothing * (backlog - Backlog);
        _hasStalled = sinceLast > Tick + Stall;
        var excess = Math.Max(Backlog, _hasStalled ? StarvingBacklog : 0) / HighBacklog;
        if (excess > 1)
            Limit = Math.Clamp(load / excess, MinLimit * cores, Limit);
        else if (Backlog < LowBacklog && isLimiting)
            Limit = Math.Min(MaxLimit * cores, Limit + (IncreasePerCore * cores));
    }
}
