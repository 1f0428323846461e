using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>Lower and upper bounds on a server clock reading, in milliseconds of the run.</summary>
internal readonly record struct TimeRange(long Earliest, long Latest)
{
    /// <summary>A stand-in for infinity: larger than any time or TTL, but safe to add without overflow.</summary>
    public const long Infinity = 1L << 56;

    private const long Millisecond = 1_000_000;

    /// <summary>
    /// Half the allowed clock skew, in milliseconds. It applies both when a deadline is set and when it is observed.
    /// </summary>
    private const long Tolerance = TouchedClocks.Tolerance / Millisecond / 2;

    public static TimeRange Any { get; } = new(-Infinity, Infinity);

    /// <summary>Returns the possible server times during a call, which are unbounded after a clock fault.</summary>
    /// <param name="clocksUntil">See <see cref="TouchedClocks"/>; null if the clocks were never touched.</param>
    public static TimeRange During(in Call call, long? clocksUntil)
    {
        var time = new TimeRange(
            (call.InvokeTime / Millisecond) - Tolerance,
            call.IsOk ? (call.CompleteTime / Millisecond) + Tolerance : Infinity);
        return (call.IsOk ? call.CompleteTime : long.MaxValue) <= (clocksUntil ?? long.MaxValue) ? time : Any;
    }

    public TimeRange Add(long milliseconds) => new(Earliest + milliseconds, Latest + milliseconds);
}
