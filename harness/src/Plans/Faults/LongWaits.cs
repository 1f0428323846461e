using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// Lets a fault extend the timeouts of half of each node's clients, so that they see the responses sent when
/// server-side deadlines expire. Clients normally give up within two seconds. Thread-safe.
/// </summary>
internal sealed class LongWaits
{
    /// <summary>
    /// The multiplier that takes a client timeout of at least 1 s past elastickv's 30 s Redis deadline.
    /// </summary>
    public const double TimeoutFactor = 45;

    private static readonly TimeSpan Late = TimeSpan.FromSeconds(3);

    private int _faults;
    private long _lateAnswers;

    public bool IsOn => Volatile.Read(ref _faults) > 0;

    /// <summary>The number of responses since the last <see cref="Begin"/> that took 3 s or longer.</summary>
    public long LateAnswers => Interlocked.Read(ref _lateAnswers);

    /// <summary>Enables long timeouts. Each client switches when its next request completes.</summary>
    public void Begin()
    {
        Interlocked.Exchange(ref _lateAnswers, 0);
        Interlocked.Increment(ref _faults);
    }

    public void End() => Interlocked.Decrement(ref _faults);

    public void Record(Completion completion)
    {
        if (completion.Latency >= Late
            && completion is { Type: OperationType.Ok } or { Failure: Failure.NodeError or Failure.BareStatus })
        {
            Interlocked.Increment(ref _lateAnswers);
        }
    }
}
