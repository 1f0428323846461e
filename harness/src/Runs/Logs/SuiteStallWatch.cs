using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>Records when the suite's own timers are late, as on an overloaded or suspended machine.</summary>
internal sealed class SuiteStallWatch(Timeline timeline, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The smallest timer delay that is recorded. It is well below the request timeout, because one request can be
    /// delayed several times.
    /// </summary>
    private static readonly TimeSpan MinStall = TimeSpan.FromMilliseconds(500);

    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        var last = time.GetTimestamp();
        while (!cancellationToken.IsCancellationRequested)
        {
            await Task.Delay(Interval, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var now = time.GetTimestamp();
            var late = time.GetElapsedTime(last, now) - Interval;
            if (late >= MinStall)
                timeline.RecordData(RunEventKind.Note, SuiteStalled.Note, [], new SuiteStalled(late.TotalSeconds));
            last = now;
        }
    }
}
