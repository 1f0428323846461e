namespace Elastickv.Jepsen.Checker.Consistency.Limits;

/// <summary>Enforces <see cref="SearchLimits"/> across all searches of one check. Thread-safe.</summary>
/// <param name="whole">The parent budget, which is also charged for each reservation.</param>
internal sealed class SearchBudget(SearchLimits limits, TimeProvider clock, CancellationToken cancellationToken, SearchBudget? whole = null)
{
    private readonly long _started = clock.GetTimestamp();
    private long _usedBytes;

    public SearchLimits Limits => limits;

    public bool TimeIsUp => Left <= TimeSpan.Zero;

    public CancellationToken CancellationToken => cancellationToken;

    private TimeSpan Left => limits.Time - clock.GetElapsedTime(_started);

    public SearchBudget ShortenTo(TimeSpan most) => Part(most, limits.MemoryBytes, cancellationToken);

    /// <summary>
    /// Returns a child budget with its own time cap, memory cap and cancellation, for one of several searches.
    /// </summary>
    public SearchBudget Part(TimeSpan most, long memoryBytes, CancellationToken stop)
    {
        var left = Left;
        return new SearchBudget(new SearchLimits(left < most ? left : most, memoryBytes) { Whole = limits.Whole ?? limits }, clock, stop, this);
    }

    public bool TryReserve(long bytes)
    {
        if (Interlocked.Add(ref _usedBytes, bytes) <= limits.MemoryBytes && (whole is null || whole.TryReserve(bytes)))
            return true;
        Interlocked.Add(ref _usedBytes, -bytes);
        return false;
    }

    public void Release(long bytes)
    {
        Interlocked.Add(ref _usedBytes, -bytes);
        whole?.Release(bytes);
    }
}
