using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Holds up a part of its nodes until it is healed, while some clients wait for their answers.</summary>
internal abstract record StallFault : Fault
{
    /// <summary>
    /// Longer than elastickv's deadlines: 5 s to forward a request or verify a leader, 10 s for the clock's lease, and
    /// 30 s for a Redis command and for the locks of a transaction. Only a script gets more, five minutes.
    /// </summary>
    public const double UsualSeconds = 35;

    /// <summary>A stall ends by itself after this time, in case the suite cannot end it.</summary>
    protected static readonly TimeSpan Longest = TimeSpan.FromMinutes(10);

    /// <summary>For clients to change their timeouts, and for what is under way to come to rest.</summary>
    protected static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(1.5);

    private bool _hasBegun;

    public override FaultTraits Traits => FaultTraits.OnlyByName | FaultTraits.RunsAlone | FaultTraits.Disables;

    internal sealed override FaultProof Proof => FaultProof.None;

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
