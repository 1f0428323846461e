using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Lifetimes;

/// <summary>A value written with a TTL, which starts at some point during the write.</summary>
/// <param name="write">The write, with the value <c>[v milliseconds]</c>.</param>
internal sealed class ValueLife(Call write)
{
    private const long NanosecondsPerMillisecond = 1_000_000;

    /// <summary>
    /// The TTL in milliseconds that stands for no expiry: longer than any run, but safe from overflow.
    /// </summary>
    private const long Endless = int.MaxValue;

    public Call Write => write;

    public OperationValue Value => write.Value.Count == 2 ? write.Value[0] : write.Value;

    public long Milliseconds => write.Value.Count == 2 ? Math.Clamp(write.Value[1].Integer ?? Endless, 0, Endless) : Endless;

    /// <summary>
    /// Checks whether the value had definitely expired when a read began. False if the write was indeterminate, since
    /// it may take effect later.
    /// </summary>
    public bool IsExpiredFor(in Call read) => write.IsOk && read.InvokeTime - write.CompleteTime > (Milliseconds * NanosecondsPerMillisecond) + TouchedClocks.Tolerance;

    /// <summary>Checks whether the value cannot have expired by the time a read completed.</summary>
    /// <param name="since">A further lower bound on when the TTL started, in nanoseconds of the run.</param>
    public bool IsLiveFor(in Call read, long since) => read.CompleteTime - Math.Max(write.InvokeTime, since) < (Milliseconds * NanosecondsPerMillisecond) - TouchedClocks.Tolerance;
}
