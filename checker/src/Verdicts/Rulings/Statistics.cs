namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>Significance tests and confidence bounds for counts of independent runs.</summary>
internal static class Statistics
{
    public const int MaxRepeats = 1_000;

    /// <summary>
    /// Fisher's exact test, one-sided: the probability that <paramref name="more"/> gets at least its share of all
    /// sightings if both builds have the same rate.
    /// </summary>
    public static double Fisher(Tally more, Tally fewer)
    {
        var (shown, sum) = (more.Shown + fewer.Shown, 0.0);
        var all = LogChoose(more.Runs + fewer.Runs, shown);
        for (var share = more.Shown; share <= Math.Min(shown, more.Runs); share++)
            sum += Math.Exp(LogChoose(more.Runs, share) + LogChoose(fewer.Runs, shown - share) - all);
        return sum;
    }

    /// <summary>The probability that all values of one sample exceed all of another by chance.</summary>
    public static double Separation(int count, int otherCount) => Math.Exp(-LogChoose(count + otherCount, count));

    /// <summary>Returns the 95 % upper confidence bound on the failure rate after this many clean runs.</summary>
    public static double RateRuledOut(int cleanRuns) => 1 - Math.Pow(0.05, 1.0 / cleanRuns);

    /// <summary>
    /// Returns the number of consecutive clean runs that a buggy build would pass with at most 1 % probability.
    /// Averages over the rate's beta posterior, assuming at least one occurrence.
    /// </summary>
    public static int RunsNeeded(int shown, int runs)
    {
        var (hits, misses, needed) = (1.0 + Math.Max(1, shown), 1.0 + runs - shown, 0);
        for (var allClean = 1.0; allClean > 0.01; needed++)
            allClean *= (misses + needed) / (hits + misses + needed);
        return needed;
    }

    private static double LogChoose(int n, int k) => Enumerable.Range(1, k).Sum(i => Math.Log((n - k + i) / (double)i));
}
