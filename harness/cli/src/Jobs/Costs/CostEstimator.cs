using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Costs;
using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>Estimates candidate-to-baseline ratios and their confidence intervals from benchmark rounds.</summary>
internal static class CostEstimator
{
    public const int MinRounds = 5;

    /// <summary>The share of its time after which a measurement may end early.</summary>
    public const double MinShare = 0.25;
    private const int Resamples = 400;
    private const double Tail = 0.025;

    /// <summary>
    /// Estimates a metric's candidate-to-baseline ratio; null if the data give no finite estimate. Its confidence
    /// interval covers every cluster pair's interval, because identical clusters can differ persistently.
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
            ? ratio with { SecondsToDecide = EstimateSecondsToDecide(ratio, duration) }
            : ratio;
    }

    /// <summary>
    /// Checks whether the remaining rounds might show a regression. After half of the time, that needs a ratio beyond
    /// its limit by a third of its margin of error, since twice the rounds narrow the margin only to 0.7. Before that,
    /// the ratio may still move further, so it is enough that it is within half of its margin from the limit.
    /// </summary>
    /// <param name="done">The share of the time that has passed.</param>
    public static bool MayExceedBudget(IEnumerable<CostMeasure> measures, List<LoadPair> rounds, double done) =>
        done < MinShare || measures.Where(measure => measure.Limit is not null).Any(measure =>
        {
            if (Estimate(measure, [rounds], TimeSpan.Zero) is not { } found)
                return true;
            var best = measure.HigherIsBetter ? found.High : found.Low;
            var lenient = found.Ratio * Math.Pow(best / found.Ratio, done < 0.5 ? -0.5 : 1 / 3.0);
            return measure.HigherIsBetter ? lenient < measure.Limit : lenient > measure.Limit;
        });

    /// <summary>
    /// Computes a 95 % interval by bootstrapping whole rounds, so shared noise cancels. Takes the wider of the
    /// percentile interval (too narrow for few rounds) and Student's (too narrow for rare stalls).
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

    /// <summary>
    /// Estimates the seconds needed for a decision at 80 % power, as intervals narrow with the square root of time.
    /// Null if above the maximum duration.
    /// </summary>
    private static double? EstimateSecondsToDecide(CostRatio ratio, TimeSpan duration)
    {
        var limit = ratio.Limit!.Value;
        var end = limit < ratio.Ratio ? ratio.Low : ratio.High;
        var excess = Math.Log(end / ratio.Ratio) / Math.Log(limit / ratio.Ratio);
        var seconds = Math.Ceiling(2 * duration.TotalSeconds * excess * excess);
        return seconds <= CostRequest.MaxDuration.TotalSeconds ? seconds : null;
    }
}
