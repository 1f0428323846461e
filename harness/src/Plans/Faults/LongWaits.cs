using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// Lets a fault make half of each node's clients wait for longer than the node's own deadlines. Clients usually give up
/// within two seconds, and never see what a node answers when those expire. Thread-safe.
/// </summary>
internal sealed class LongWaits
{
    /// <summary>A usual timeout is at least 1 s, and elastickv gives up a Redis command after 30 s.</summary>
    public const double TimeoutFactor = 45;

    private static readonly TimeSpan Late = TimeSpan.FromSeconds(3);

    private int _faults;
    private long _lateAnswers;

    public bool IsOn => Volatile.Read(ref _faults) > 0;

    /// <summary>How many answers, since the last <see cref="Begin"/>, came too late for a usual client.</summary>
    public long LateAnswers => Interlocked.Read(ref _lateAnswers);

    /// <summary>A client changes its timeout when its next request ends.</summary>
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
