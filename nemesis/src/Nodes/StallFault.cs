using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>
/// Base class for faults that block a node's disk or one Raft group until healed, while some clients use long timeouts.
/// </summary>
internal abstract record StallFault : Fault
{
    /// <summary>
    /// The default stall length. It exceeds elastickv's deadlines for forwarding and leader checks (5 s), the clock
    /// lease (10 s), and Redis commands and locks (30 s), but not for scripts (5 min).
    /// </summary>
    public const double UsualSeconds = 35;

    /// <summary>A stall ends by itself after this time, in case the suite cannot end it.</summary>
    protected static readonly TimeSpan Longest = TimeSpan.FromMinutes(10);

    /// <summary>The time allowed for clients to switch timeouts and for in-flight work to finish.</summary>
    protected static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(1.5);

    private bool _hasBegun;

    public sealed override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        _hasBegun = true;
        scene.LongWaits.Begin();
        await Task.Delay(SettleTime, scene.Time, cancellationToken);
        await StallAsync(scene, cancellationToken);
        return null;
    }

    public sealed override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        if (!Interlocked.Exchange(ref _hasBegun, value: false))
            return null;
        scene.LongWaits.End();
        await ReleaseAsync(scene, cancellationToken);
        return null;
    }

    protected abstract Task StallAsync(FaultScene scene, CancellationToken stop);

    protected abstract Task ReleaseAsync(FaultScene scene, CancellationToken stop);
}
