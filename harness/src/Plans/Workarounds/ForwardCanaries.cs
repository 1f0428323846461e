using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// Implements <see cref="Workaround.ForwardCanaries"/> by allowing writes through followers only between faults. Each
/// interval with an acknowledged write is recorded as one use. Thread-safe.
/// </summary>
internal sealed class ForwardCanaries() : WorkaroundHooks(Workaround.ForwardCanaries), IForwardingWindow
{
    /// <summary>The time allowed after a fault for followers to learn the current leader.</summary>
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
                return _faults.Count == 0 && (_healedAt is not { } at || Run.Time.GetElapsedTime(at) >= CoolDown);
        }
    }

    public override IEnumerable<AvoidedSubject> ListUntested(Avoidance avoidance, PlanSettings settings) =>
        avoidance.Forwarding
            ? []
            : [new AvoidedSubject(PlanCoverage.Forwarding, "only plain writes of a canary, and only between faults")];

    public void BeginWrite() => Interlocked.Increment(ref _inFlight);

    public void EndWrite(bool isAcknowledged)
    {
        Interlocked.Add(ref _acknowledged, isAcknowledged ? 1 : 0);
        Interlocked.Decrement(ref _inFlight);
    }

    /// <summary>Stops forwarding for a fault, and waits for the writes that are under way.</summary>
    public override async Task BeforeFaultAsync(FaultBeginStep step, NodeReadiness nodes, CancellationToken stop)
    {
        // A scenario holds back the leader's clients in order to have writes forwarded. That breaks no connection.
        if (Run.Plan.Policy.RequiresEveryStep && step.Fault.Group == FaultGroup.Clients)
            return;
        lock (_lock)
            _faults.Add(step.Id);
        await Repeat.UntilAsync(
            _ => Task.FromResult(Volatile.Read(ref _inFlight) == 0),
            PollInterval, DrainTimeout, Run.Time, stop);
        RecordUse();
    }

    public override void AfterFault(string id)
    {
        lock (_lock)
            _healedAt = _faults.Remove(id) ? Run.Time.GetTimestamp() : _healedAt;
    }

    public override void AfterWorkload() => RecordUse();

    private void RecordUse()
    {
        if (Interlocked.Exchange(ref _acknowledged, 0) is > 0 and var writes)
            Record(Used with { Writes = writes });
    }
}
