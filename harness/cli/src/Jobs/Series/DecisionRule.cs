using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Tests after every run whether a failure cause is worse on the candidate than on the base. Fisher's exact test is
/// conservative enough on small samples that repeated testing stays within the significance level.
/// </summary>
internal static class DecisionRule
{
    public const int MaxPairs = 20;

    /// <summary>The allowed probability that a command reports a regression in an unchanged build.</summary>
    public const double Significance = 0.02;

    /// <summary>
    /// The fraction of the significance level given to each of the two statistical tests used when both builds show a
    /// failure.
    /// </summary>
    private const double SharedCauseAlphaFraction = 0.25;

    private const int DamageFactor = 3;

    /// <summary>
    /// The smallest increase in a known bug's findings that matters, since a race's count varies between runs.
    /// </summary>
    private const int KnownDamageNoise = 10;

    /// <summary>
    /// The rate ratio that makes a known race a suspected regression: every candidate run shows the race, but at most
    /// one in three base runs does.
    /// </summary>
    private const int KnownRateFactor = 3;

    /// <param name="first">The run selected for showing the cause, and therefore excluded from the test.</param>
    /// <param name="candidateRuns">The candidate's other runs.</param>
    /// <param name="significance">The share of the error rate for this cause.</param>
    /// <param name="isListed">Whether known issues explain it.</param>
    public static ComparedCause Compare(
        SoughtCause cause,
        RunSample first,
        IReadOnlyCollection<RunSample> candidateRuns,
        IReadOnlyCollection<RunSample> baseRuns,
        double significance,
        bool isListed)
    {
        var (ours, theirs) = (cause.Count(candidateRuns), cause.Count(baseRuns));
        var status = Decide();
        return new(cause.Name, status, candidateRuns.Count == 0 ? cause.Count([first]) : ours, theirs);

        CauseStatus Decide()
        {
            if (theirs.Shown == 0)
                return Statistics.Fisher(ours, theirs) <= significance ? CauseStatus.New : CauseStatus.Undecided;
            if (Statistics.Fisher(ours, theirs) <= significance * SharedCauseAlphaFraction)
                return CauseStatus.MoreFrequent;
            IReadOnlyCollection<RunSample> suspects = candidateRuns.Count == 0 ? [first] : candidateRuns;
            var seen = cause.Count(suspects);
            var seemsWorse = IsFarMoreDamage(seen.Findings, theirs.Findings, isListed)
                && cause.ListFindingCounts(suspects)[0] > cause.ListFindingCounts(baseRuns)[^1];
            if (seemsWorse && Statistics.Separation(ours.Shown, theirs.Shown) <= significance * SharedCauseAlphaFraction)
                return CauseStatus.MoreDamage;

            // The pairs would not suffice to prove a smaller difference, or the damage of a rare cause.
            var seemsFrequent = isListed
                ? seen.Shown > 0 && seen.Shown == seen.Runs && theirs.Shown * KnownRateFactor <= theirs.Runs
                : IsFarMoreFrequent(seen, theirs);
            var isSuspect = seemsFrequent || (seemsWorse && seen.Shown * 2 >= suspects.Count);
            return isSuspect ? CauseStatus.Undecided : CauseStatus.Shared;
        }
    }

    /// <summary>
    /// Checks whether the candidate has at least three times the base's findings and, for a known bug, at least ten
    /// more.
    /// </summary>
    public static bool IsFarMoreDamage(int ours, int theirs, bool isListed) =>
        ours / DamageFactor >= theirs && (!isListed || ours - theirs >= KnownDamageNoise);

    /// <summary>Whether the candidate's rate is at least 50 percentage points above the base's.</summary>
    public static bool IsFarMoreFrequent(Tally ours, Tally theirs) =>
        ours.Shown > 0 && 2 * ((ours.Shown * theirs.Runs) - (theirs.Shown * ours.Runs)) >= ours.Runs * theirs.Runs;

    /// <summary>Checks whether a cause recurs in clearly fewer than a third of the candidate's runs.</summary>
    public static bool IsRare(int shown, int runs, bool isAccepted) => runs >= (3 * shown) + (isAccepted ? 2 : 3);

    /// <summary>Decides whether the candidate build fixes a failure. Called once, after all comparison runs.</summary>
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
