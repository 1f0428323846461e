using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Explanations;

/// <summary>Formats the event indices and times at which a call began and ended.</summary>
internal static class CallSpan
{
    private const double NanosecondsPerSecond = 1e9;

    /// <summary>
    /// The smallest time, in nanoseconds, that is read as a Unix timestamp: no test runs for 31 years.
    /// </summary>
    private const long FirstDate = 1_000_000_000_000_000_000;

    /// <summary>Returns text such as <c>from #3 to #5, 0.005000 to 0.008000 s</c>.</summary>
    public static string Of(in Call call)
    {
        var end = call.Outcome switch
        {
            OperationType.Ok => FormattableString.Invariant($"to #{call.CompleteIndex}"),
            OperationType.Fail => "on, failed",
            _ => "on, outcome unknown",
        };
        var events = FormattableString.Invariant($"from #{call.InvokeIndex} {end}");

        // Some histories have no timestamps.
        if (call.InvokeTime == 0 && call.CompleteTime is 0 or long.MaxValue)
            return events;
        if (call.InvokeTime >= FirstDate)
            return $"{events}, {Date(call.InvokeTime)}{(call.IsOk ? $" to {Date(call.CompleteTime)}" : "")}";
        return call.IsOk ? $"{events}, {Seconds(call.InvokeTime)} to {Seconds(call.CompleteTime)} s" : $"{events}, {Seconds(call.InvokeTime)} s";
    }

    private static string Date(long nanoseconds) => DateTime.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick)
        .ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFF'Z'", CultureInfo.InvariantCulture);

    private static string Seconds(long nanoseconds) => (nanoseconds / NanosecondsPerSecond).ToString("0.000000", CultureInfo.InvariantCulture);
}
