using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>
/// Detects jumps of the host's wall clock, as from NTP or a VM migration. They make TTLs expire early or late through
/// no fault of the nodes.
/// </summary>
internal sealed class MachineClock(Timeline timeline, TimeProvider time)
{
    /// <summary>The smallest jump that is recorded, below the tolerated clock skew between nodes.</summary>
    private static readonly TimeSpan MinJump = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>The longest that a clock reading may take. A slower one was preempted and is discarded.</summary>
    private static readonly TimeSpan MaxReadTime = TimeSpan.FromMilliseconds(50);

    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        TimeSpan? known = null;
        while (!cancellationToken.IsCancellationRequested)
        {
            if (ReadOffset() is { } ahead)
            {
                if (known is { } before && (ahead - before).Duration() >= MinJump)
                    timeline.Record(RunEventKind.Note, RunNote.ClockSet, string.Create(CultureInfo.InvariantCulture, $"by {(ahead - before).TotalSeconds:+0.0;-0.0} s"));
                known = known is null || (ahead - known.Value).Duration() >= MinJump ? ahead : known;
            }

            await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// Returns wall time minus monotonic time, which changes only when the clock is set. Null if the reading was too
    /// slow.
    /// </summary>
    private TimeSpan? ReadOffset()
    {
        var start = time.GetTimestamp();
        var now = time.GetUtcNow();
        var took = time.GetElapsedTime(start);
        return took > MaxReadTime ? null : now.UtcDateTime - DateTime.UnixEpoch - time.GetElapsedTime(0, start);
    }
}
