namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Computes the memory left for checking once a history is loaded.</summary>
internal static class HistoryMemory
{
    /// <summary>One part in this many of the memory limit is kept free for untracked allocations.</summary>
    private const int FreeShare = 8;

    /// <param name="limit">The process memory limit, in bytes.</param>
    public static long LeftOf(long limit)
    {
        // Parsing leaves garbage, so collect before trusting a high reading.
        var taken = GC.GetTotalMemory(forceFullCollection: GC.GetTotalMemory(forceFullCollection: false) > limit / 4);
        return Math.Max(0, limit - (limit / FreeShare) - taken);
    }
}
