using System.ComponentModel;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>
/// Notices that somebody has set the clock of this machine, as a time server does, or whoever moved or copied a virtual machine. Nodes on it take that for time that has passed: what they
/// keep for a while ends early or late, and they are not to blame.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class MachineClock(Timeline timeline, TimeProvider time)
{
    /// <summary>Less than the clocks of nodes may be apart.</summary>
    private static readonly TimeSpan Least = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Who was kept from running between two looks at clocks knows nothing.</summary>
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(50);

    /// <summary>Watches until cancelled.</summary>
    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        TimeSpan? known = null;
        while (!cancellationToken.IsCancellationRequested)
        {
            if (Ahead() is { } ahead)
            {
                if (known is { } before && (ahead - before).Duration() >= Least)
                    timeline.Record(RunEventKind.Note, RunNote.ClockSet, string.Create(CultureInfo.InvariantCulture, $"by {(ahead - before).TotalSeconds:+0.0;-0.0} s"));
                known = known is null || (ahead - known.Value).Duration() >= Least ? ahead : known;
            }

            await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>The time of day less the time that has passed: always the same, unless somebody sets the clock.</summary>
    private TimeSpan? Ahead()
    {
        var start = time.GetTimestamp();
        var now = time.GetUtcNow();
        var took = time.GetElapsedTime(start);
        return took > Glance ? null : now.UtcDateTime - DateTime.UnixEpoch - time.GetElapsedTime(0, start);
    }
}
