namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>Spaces one worker's operations at a fixed interval, without bursts to catch up after a delay.</summary>
internal sealed class Pace(TimeSpan distance, TimeSpan firstDelay, TimeProvider time)
{
    private long _due = time.GetTimestamp() + ToTimestamp(firstDelay, time);

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        var wait = time.GetElapsedTime(time.GetTimestamp(), _due);
        if (wait > TimeSpan.Zero)
            await Task.Delay(wait, time, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        _due = Math.Max(_due + ToTimestamp(distance, time), time.GetTimestamp());
    }

    private static long ToTimestamp(TimeSpan duration, TimeProvider time) => (long)(duration.TotalSeconds * time.TimestampFrequency);
}
