using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>
/// How many failures with a lawful error may lack a reason. Polling misses short events, and a pause of a garbage
/// collector or a virtual machine leaves no evidence.
/// </summary>
internal static class Tolerance
{
    private const long Second = 1_000_000_000;

    /// <summary>Failures go on if there are so many, at so many moments.</summary>
    private const int OngoingFailures = 10, OngoingMoments = 3;

    /// <summary>A run may have so many moments with failures, and one more for each so many requests.</summary>
    private const int IsolatedMoments = 4, RequestsPerMoment = 10_000;

    /// <summary>Many requests are at least so many, and so many percent of their kind.</summary>
    private const int ManyRequests = 20, PercentOfAccess = 5, PercentOfRoute = 50;

    public static bool GoOn(IReadOnlyCollection<AccountEntry> entries, RequestAccount account) =>
        entries.Count >= OngoingFailures
        && CountMoments(entries) >= OngoingMoments + (account.Attempts.Count / RequestsPerMoment);

    public static bool AreIsolated(IReadOnlyCollection<AccountEntry> entries, RequestAccount account) =>
        CountMoments(entries) <= IsolatedMoments + (account.Attempts.Count / RequestsPerMoment)
        && !AreMany(entries, account);

    /// <summary>
    /// Whether they are a real share of the reads, of the writes, or of one command through one node.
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

    /// <summary>One hiccup fails every open request, so those that end within a second are one moment.</summary>
    public static int CountMoments(IEnumerable<AccountEntry> entries)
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
