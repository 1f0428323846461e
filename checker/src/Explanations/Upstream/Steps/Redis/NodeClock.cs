using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>Converts stored expiry times from Unix time to time since the start of the run.</summary>
internal sealed class NodeClock
{
    private const int Samples = 256;
    private const long Millisecond = 1_000_000, Tolerance = TouchedClocks.Tolerance / Millisecond / 2;

    /// <summary>The Unix time at which the run began; null if no request shows it.</summary>
    private readonly long? _origin;

    /// <summary>
    /// Estimates the run's start in Unix time as the value that fits the most pairs of requested TTL and stored expiry.
    /// </summary>
    public NodeClock(LoggedWrites log, long clocksUntil)
    {
        var ranges = (
            from request in log.Replay.Requests
            from version in request.Written
            where RowName.Is(version.Row.Key, RowFamily.Deadline)
            let deadline = RedisRows.Read(version.Row.Value, 0)
            where deadline is not null
            from attempt in log.OperationsOn(version.Row)
            where attempt.IsOk && attempt.Completion.Time <= clocksUntil && log.SpanOf(request).Overlaps(attempt)
            from ttl in RedisKeys.CommandsOf(attempt).SelectMany(command => command.Ttls).Distinct()
            let setAt = deadline.Value - long.CreateSaturating(ttl)
            select (From: setAt - (attempt.Completion.Time / Millisecond) - 1,
                To: setAt - (attempt.Invocation.Time / Millisecond) + 1))
            .Take(Samples)
            .ToList();
        _origin = ranges.Select(range => (long?)range.From)
            .MaxBy(origin => ranges.Count(range => range.From <= origin && origin <= range.To));
    }

    public TimeRange ToRunTime(long deadline) =>
        deadline - _origin is { } time ? new TimeRange(time - Tolerance, time + Tolerance) : TimeRange.Any;
}
