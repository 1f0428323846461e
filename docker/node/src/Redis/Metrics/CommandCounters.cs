namespace Elastickv.Node.Redis.Metrics;

/// <summary>Thread-safe request, error and latency totals for one command.</summary>
public sealed class CommandCounters
{
    private long _requests;
    private long _timestamps;
    private long _errors;

    public long Requests => Interlocked.Read(ref _requests);

    public long Errors => Interlocked.Read(ref _errors);

    /// <summary>Total request duration, in <c>TimeProvider</c> timestamp units.</summary>
    public long Timestamps => Interlocked.Read(ref _timestamps);

    public void Add(long timestamps, bool isError)
    {
        Interlocked.Increment(ref _requests);
        Interlocked.Add(ref _timestamps, timestamps);
        if (isError)
            Interlocked.Increment(ref _errors);
    }
}
