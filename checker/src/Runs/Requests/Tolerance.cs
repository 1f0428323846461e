using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>
/// The thresholds for failures that have an expected error but no known reason. Some are tolerated, because polling
/// misses short events and GC or VM pauses leave no evidence.
/// </summary>
internal static class Tolerance
{
    private const long Second = 1_000_000_000;

    /// <summary>The minimum numbers of failures and of one-second bursts for failures to count as persistent.</summary>
    private const int OngoingFailures = 10, OngoingMoments = 3;

    /// <summary>
    /// The number of failure bursts tolerated: <c>IsolatedMoments</c>, plus one per <c>RequestsPerMoment</c> requests.
    /// </summary>
    private const int IsolatedMoments = 4, RequestsPerMoment = 10_000;

    /// <summary>
    /// The thresholds for "many" failed requests. Failures must reach the count and one percentage: of all reads or
    /// writes, or of one command on one node.
    /// </summary>
    private const int ManyRequests = 20, PercentOfAccess = 5, PercentOfRoute = 50;

    public static bool ArePersistent(IReadOnlyCollection<AccountEntry> entries, RequestAccount account) =>
        entries.Count >= OngoingFailures
        && CountBursts(entries) >= OngoingMoments + (account.Attempts.Count / RequestsPerMoment);

    public static bool AreIsolated(IReadOnlyCollection<AccountEntry> entries, RequestAccount account) =>
        CountBursts(entries) <= IsolatedMoments + (account.Attempts.Count / RequestsPerMoment)
        && !AreMany(entries, account);

    /// <summary>
    /// Checks whether the entries are a significant share of the reads, of the writes, or of one command on one node.
    /// </summary>
    public static bool AreMany(IReadOnlyCollection<AccountEntry> entries, RequestAccount account)
    {
        return entries.Count >= ManyRequests
            && (Exceed(attempt => attempt.Request.Writes, PercentOfAccess)
                || Exceed(attempt => (attempt.Node, attempt.Command), PercentOfRoute));

        bool Exceed<T>(Func<Attempt, T> kindOf, int percent)
            where T : notnull
        {
            var answered = account.Attempts.Where(attempt => !attempt.HasFailed).CountBy(kindOf).ToDictionary();
            return entries.CountBy(entry => kindOf(entry.Attempt)).Any(kind => kind.Value >= OngoingFailures
                && kind.Value * 100L >= (kind.Value + answered.GetValueOrDefault(kind.Key)) * (long)percent);
        }
    }

    /// <summary>
    /// Counts bursts of failures. Requests that end within one second count once, because a brief stall fails every
    /// request in flight.
    /// </summary>
    public static int CountBursts(IEnumerable<AccountEntry> entries)
    {
        var (moments, until) = (0, long.MinValue);
        foreach (var entry in entries)
        {
            if (entry.Time >= until)
                (moments, until) = (moments + 1, entry.Time + Second);
        }

        return moments;
    }
}
