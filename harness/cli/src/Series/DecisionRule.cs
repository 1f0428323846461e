using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>
/// Decides whether a candidate build is worse than its base in one cause. It is asked after every pair of runs, and its
/// thresholds keep the false blame of all those looks together under 2%.
/// </summary>
internal static class DecisionRule
{
    public const int MaxPairs = 20;

    private const double Significance = 0.02;

    /// <summary>For each of the two tests of a cause that both builds show.</summary>
    private const double SharedSignificance = 0.005;

    private const int FrequencyFactor = 2;
    private const int DamageFactor = 5;

    /// <param name="candidateRuns">Without the run that first showed the cause, which was selected for that.</param>
    /// <param name="isLast">Whether all pairs have run, so that a mere suspicion is dropped.</param>
    public static ComparedCause Compare(
        SoughtCause cause,
        IReadOnlyCollection<RunSample> candidateRuns,
        IReadOnlyCollection<RunSample> baseRuns,
        bool isLast)
    {
        var (ours, theirs) = (cause.Count(candidateRuns), cause.Count(baseRuns));
        return new ComparedCause(cause.Name, Decide(), ours, theirs);

        CauseStatus Decide()
        {
            if (theirs.Shown == 0)
                return Statistics.Fisher(ours, theirs) <= Significance ? CauseStatus.New : CauseStatus.Undecided;
            if (Statistics.Fisher(ours, theirs) <= SharedSignificance)
                return CauseStatus.MoreFrequent;
            var seemsWorse = ours.Findings >= DamageFactor * theirs.Findings
                && cause.MeasureDamage(candidateRuns)[0] > cause.MeasureDamage(baseRuns)[^1];
            if (seemsWorse && Statistics.Separation(ours.Shown, theirs.Shown) <= SharedSignificance)
                return CauseStatus.MoreDamage;
            var seemsFrequent = ours.Shown > 0
                && ours.Shown * theirs.Runs >= FrequencyFactor * theirs.Shown * ours.Runs;
            return (seemsWorse || seemsFrequent) && !isLast ? CauseStatus.Undecided : CauseStatus.Shared;
        }
    }

    /// <summary>Decides, once and at the end of a series, whether the candidate fixes a cause.</summary>
    public static ComparedCause TestFix(
        SoughtCause cause, IReadOnlyCollection<RunSample> candidateRuns, IReadOnlyCollection<RunSample> baseRuns)
    {
        var (ours, theirs) = (cause.Count(candidateRuns), cause.Count(baseRuns));
        var status = ours.Shown > 0 ? CauseStatus.NotFixed
            : Statistics.Fisher(theirs, ours) <= Significance ? CauseStatus.Fixed
            : CauseStatus.Undecided;
        return new ComparedCause(cause.Name, status, ours, theirs);
    }
}
