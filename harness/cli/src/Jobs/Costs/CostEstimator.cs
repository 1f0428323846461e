using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Costs;
using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>Turns rounds into ratios with confidence intervals.</summary>
internal static class CostEstimator
{
    public const int MinRounds = 5;
    private const int Resamples = 400;
    private const double Tail = 0.025;

    /// <summary>
    /// Each pair of clusters has an interval of its own, and the result spans them all, because equal clusters may
    /// differ for as long as they live. Null if the measure could not be read.
    /// </summary>
    /// <param name="series">The rounds of each pair of clusters.</param>
    /// <param name="duration">How long one series took.</param>
    public static CostRatio? Estimate(CostMeasure measure, IEnumerable<List<LoadPair>> series, TimeSpan duration)
    {
        var rounds = series.Select(pairs => pairs.FindAll(pair => pair.Load == measure.Load)).ToList();
        var intervals = rounds.ConvertAll(pairs => FindInterval(measure, pairs));
        if (!intervals.TrueForAll(interval => interval.Low > 0 && double.IsFinite(interval.High)))
            return null;
        var (low, high) = (intervals.Min(interval => interval.Low), intervals.Max(interval => interval.High));
        var (baseline, candidate) = Pool(measure, [.. rounds.SelectMany(pairs => pairs)]);
        var ratio = new CostRatio(measure.Name, measure.Unit, baseline, candidate, low, high)
        {
            HigherIsBetter = measure.HigherIsBetter,
            Limit = measure.Limit,
        };
        return ratio.Status == BudgetStatus.Unresolved
            ? ratio with { SecondsToDecide = Predict(ratio, duration) }
            : ratio;
    }

    /// <summary>
    /// Whether every ratio is within its budget. If that holds after half the rounds, the other half will hardly put a
    /// whole interval beyond it.
    /// </summary>
    public static bool SeemsKept(IEnumerable<CostMeasure> measures, List<LoadPair> rounds) => measures.All(measure =>
    {
        var (baseline, candidate) = Pool(measure, rounds.FindAll(pair => pair.Load == measure.Load));
        return measure.Limit is not { } limit
            || (measure.HigherIsBetter ? candidate / baseline >= limit : candidate / baseline <= limit);
    });

    /// <summary>
    /// A bootstrap over whole rounds, so that what slows both clusters cancels out. The percentile interval is too
    /// narrow for few rounds, and Student's for rare stalls, so the wider end of the two is taken.
    /// </summary>
    private static (double Low, double High) FindInterval(CostMeasure measure, List<LoadPair> rounds)
    {
        var random = new SeededRandom(1);
        var resampled = Enumerable.Range(0, Resamples)
            .Select(_ => LogRatio(rounds.ConvertAll(_ => rounds[random.Next(rounds.Count)])))
            .ToList();
        var freedom = rounds.Count - 1.0;
        var error = resampled.StandardDeviation() * Math.Sqrt(rounds.Count / freedom);
        if (!double.IsFinite(error))
            return (0, double.PositiveInfinity);
        var (middle, margin) = (LogRatio(rounds), error * StudentT.InvCDF(0, 1, freedom, 1 - Tail));
        return (
            Math.Exp(Math.Min(middle - margin, resampled.Quantile(Tail))),
            Math.Exp(Math.Max(middle + margin, resampled.Quantile(1 - Tail))));

        double LogRatio(List<LoadPair> pairs)
        {
            var (baseline, candidate) = Pool(measure, pairs);
            return Math.Log(candidate / baseline);
        }
    }

    private static (double Baseline, double Candidate) Pool(CostMeasure measure, List<LoadPair> pairs) => (
        measure.Read(LoadTotals.Sum(pairs.ConvertAll(pair => pair.Baseline))),
        measure.Read(LoadTotals.Sum(pairs.ConvertAll(pair => pair.Candidate))));

    /// <summary>An interval narrows with the square root of time. Doubling that time gives 80% power.</summary>
    private static double? Predict(CostRatio ratio, TimeSpan duration)
    {
        var limit = ratio.Limit!.Value;
        var end = limit < ratio.Ratio ? ratio.Low : ratio.High;
        var excess = Math.Log(end / ratio.Ratio) / Math.Log(limit / ratio.Ratio);
        var seconds = Math.Ceiling(2 * duration.TotalSeconds * excess * excess);
        return seconds <= CostRequest.MaxDuration.TotalSeconds ? seconds : null;
    }
}
