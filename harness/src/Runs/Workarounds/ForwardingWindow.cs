using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Runs.Workarounds;

/// <summary>
/// <see cref="Workaround.ForwardCanaries"/>: the time between faults, in which followers get writes. Each stretch with
/// an acknowledged write is recorded as one use. Thread-safe.
/// </summary>
internal sealed class ForwardingWindow(WorkaroundLog log, WorkaroundUsed used, TimeProvider time)
{
    /// <summary>After a fault, followers need a moment to learn which node leads.</summary>
    private static readonly TimeSpan CoolDown = TimeSpan.FromSeconds(0.5);

    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(2);

    private readonly Lock _lock = new();
    private readonly HashSet<string> _faults = new(StringComparer.Ordinal);
    private long? _healedAt;
    private int _inFlight;
    private int _acknowledged;

    public bool IsOpen
    {
        get
        {
            lock (_lock)
                return _faults.Count == 0 && (_healedAt is not { } healed || time.GetElapsedTime(healed) >= CoolDown);
        }
    }

    /// <summary>Null unless the plan asks for it. An issue that avoids all forwarding takes precedence.</summary>
    public static ForwardingWindow? Create(PlanSettings settings, WorkaroundLog log, TimeProvider time) =>
        log.Find(Workaround.ForwardCanaries) is { } asked && !settings.Avoid.Any(avoidance => avoidance.Forwarding)
            ? new ForwardingWindow(log, asked, time)
            : null;

    public void BeginWrite() => Interlocked.Increment(ref _inFlight);

    public void EndWrite(bool isAcknowledged)
    {
        Interlocked.Add(ref _acknowledged, isAcknowledged ? 1 : 0);
        Interlocked.Decrement(ref _inFlight);
    }

    /// <summary>Stops forwarding for a fault, and waits for the writes that are under way.</summary>
    public async Task CloseAsync(string fault, CancellationToken cancellationToken)
    {
        lock (_lock)
            _faults.Add(fault);
        await Repeat.UntilAsync(
            _ => Task.FromResult(Volatile.Read(ref _inFlight) == 0),
            PollInterval, DrainTimeout, time, cancellationToken);
        RecordUse();
    }

    /// <summary>Notes that a fault is over. Does nothing for one that has not closed the window.</summary>
    public void Reopen(string fault)
    {
        lock (_lock)
            _healedAt = _faults.Remove(fault) ? time.GetTimestamp() : _healedAt;
    }

    public void RecordUse()
    {
        if (Interlocked.Exchange(ref _acknowledged, 0) is > 0 and var writes)
            log.Record(used with { Writes = writes });
    }
}
