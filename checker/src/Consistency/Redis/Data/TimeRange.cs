using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>Bounds on a moment of the server's clock, in milliseconds of the run.</summary>
internal readonly record struct TimeRange(long Earliest, long Latest)
{
    /// <summary>Later than any time or TTL, and small enough to add without overflow.</summary>
    public const long Far = 1L << 56;

    private const long Millisecond = 1_000_000;

    /// <summary>Applies to the call that sets a deadline and to the one that sees it, so each gets half.</summary>
    private const long Tolerance = TouchedClocks.Tolerance / Millisecond / 2;

    public static TimeRange Any { get; } = new(-Far, Far);

    /// <summary>What the server's clock may have shown while a call ran.</summary>
    /// <param name="call">The operation.</param>
    /// <param name="clocksUntil">See <see cref="TouchedClocks"/>; null if the clocks were never touched.</param>
    public static TimeRange During(in Call call, long? clocksUntil)
    {
        var time = new TimeRange(
            (call.InvokeTime / Millisecond) - Tolerance,
            call.IsOk ? (call.CompleteTime / Millisecond) + Tolerance : Far);
        return (call.IsOk ? call.CompleteTime : long.MaxValue) <= (clocksUntil ?? long.MaxValue) ? time : Any;
    }

    /// <summary>Whether one clock, unless it was touched, can have shown the same millisecond in both calls.</summary>
    public bool MayCoincide(TimeRange other) =>
        Math.Max(Earliest, other.Earliest) + Tolerance <= Math.Min(Latest, other.Latest) - Tolerance + 1;

    public TimeRange Add(long milliseconds) => new(Earliest + milliseconds, Latest + milliseconds);
}
