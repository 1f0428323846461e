namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>Rules on a finding of any kind of test. <see cref="ExitTable"/> says what the ruling means.</summary>
/// <remarks>
/// It is applied after every trial. Fisher's exact test is conservative enough on small samples that such repeated
/// testing stays within the significance level. A fix is the reverse of a new bug, and is ruled on with the builds
/// exchanged.
/// </remarks>
internal static class Rule
{
    private const int MaxTrials = 40, DamageFactor = 3, RateFactor = 3;

    /// <summary>The smallest increase in a listed bug's violations that matters, since a race's count varies.</summary>
    private const int ListedDamageNoise = 10;

    /// <summary>The share of the significance level for each of the two tests of a finding of both builds.</summary>
    private const double SharedShare = 0.25;

    public static Ruling Decide(TriedFinding found)
    {
        var (ours, theirs) = (found.Candidate, found.Base ?? default);
        var sightings = found.First.Shown + ours.Shown;
        return found switch
        {
            _ when sightings == 0 => ours.Runs == 0 ? Ruling.Undecided : Ruling.Absent,
            { Base: null } when !found.MustRecur || sightings >= found.Threshold.MinSightings => Ruling.Alike,
            _ when IsProvenWorse(found) => Ruling.Worse,
            _ when theirs.Shown > 0 => SeemsWorse(found) ? Ruling.Undecided : Ruling.Alike,
            _ when (found.IsListed || IsAlikeElsewhere(found)) && IsRare(ours, found.IsListed) => Ruling.Alike,
            { Base.Runs: 0 } => Ruling.Undecided,
            _ when sightings > 1 || ours.Runs <= found.Threshold.QuietTrials => Ruling.Undecided,
            _ => found.MustRecur ? Ruling.Absent : Ruling.Once,
        };
    }

    /// <summary>Checks whether another trial of a scripted test may still change its ruling.</summary>
    public static bool NeedsTrial(TriedFinding found)
    {
        var (ours, (hits, quietTrials)) = (found.Candidate, found.Threshold);
        if (ours.Shown == 0 || ours.Runs >= MaxTrials || Decide(found) == Ruling.Worse)
            return ours.Runs == 0;
        if (found.Base is { Shown: > 0 } theirs)
            return IsFarMoreFrequent(ours, theirs);
        return (found.Base is not null || (found.MustRecur && ours.Shown < hits))
            && (ours.Shown == ours.Runs || ours.Runs <= (ours.Shown == 1 ? 1 : 2 * ours.Shown) * quietTrials);
    }

    /// <summary>Whether the candidate's rate is at least 50 percentage points above the base's.</summary>
    public static bool IsFarMoreFrequent(Tally ours, Tally theirs) =>
        ours.Shown > 0 && 2 * ((ours.Shown * theirs.Runs) - (theirs.Shown * ours.Runs)) >= ours.Runs * theirs.Runs;

    public static bool IsFarMoreDamage(int ours, int theirs, bool isListed) =>
        ours / DamageFactor >= theirs && (!isListed || ours - theirs >= ListedDamageNoise);

    /// <summary>Checks whether a finding shows in clearly fewer than a third of the trials.</summary>
    public static bool IsRare(Tally tally, bool isListed) =>
        tally.Runs >= (RateFactor * tally.Shown) + (isListed ? 2 : 3);

    /// <summary>Checks whether the candidate's rate alone proves it worse than the base.</summary>
    public static bool IsProvenMoreFrequent(TriedFinding found) => found is { Base: { } theirs, Threshold: var test }
        && found.Candidate.Shown >= (theirs.Shown > 0 ? 2 : 1) * test.MinSightings
        && Statistics.Fisher(found.Candidate, theirs) <= test.Significance * (theirs.Shown > 0 ? SharedShare : 1);

    private static bool IsAlikeElsewhere(TriedFinding found) => found.Elsewhere.Shown > 0 && !IsFarMoreDamage(
        Math.Max(found.First.Findings, found.Candidate.Findings), found.Elsewhere.Findings, isListed: false);

    private static bool IsProvenWorse(TriedFinding found) => IsProvenMoreFrequent(found) || (HasMoreDamage(found)
        && Statistics.Separation(found.Candidate.Shown, found.Base!.Value.Shown)
            <= found.Threshold.Significance * SharedShare);

    private static bool HasMoreDamage(TriedFinding found) => found is { ExceedsEveryBaseRun: true, Base: { } theirs }
        && IsFarMoreDamage(ChooseSample(found).Findings, theirs.Findings, found.IsListed);

    /// <summary>The trials would not suffice to prove a smaller difference, or the damage of a rare finding.</summary>
    private static bool SeemsWorse(TriedFinding found)
    {
        var (ours, theirs) = (ChooseSample(found), found.Base!.Value);
        var seemsFrequent = found.IsListed
            ? ours.Shown == ours.Runs && theirs.Shown * RateFactor <= theirs.Runs
            : IsFarMoreFrequent(ours, theirs);
        return (seemsFrequent && Math.Min(1, Statistics.Fisher(ours, theirs)) <= found.Threshold.UndecidedLevel)
            || (HasMoreDamage(found) && ours.Shown * 2 >= ours.Runs);
    }

    private static Tally ChooseSample(TriedFinding found) => found.Candidate.Runs == 0 ? found.First : found.Candidate;
}
