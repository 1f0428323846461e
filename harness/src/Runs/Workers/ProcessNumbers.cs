namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>Allocates unique process ids for the history.</summary>
internal sealed class ProcessNumbers
{
    private int _next = -1;

    public int Take() => Interlocked.Increment(ref _next);
}
