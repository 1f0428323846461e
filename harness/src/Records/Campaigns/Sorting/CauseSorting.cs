using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>The rule by which a nightly with <c>--last-good</c> tells a regression from an old bug.</summary>
internal static class CauseSorting
{
    /// <param name="sightings">The cause, as each of the night's runs that showed it reports it.</param>
    /// <param name="trials">What its request file, or repeats of its plan, gave on both builds.</param>
    public static CauseClass Sort(IReadOnlyList<Cause> sightings, IReadOnlyList<ComparedCause> trials)
    {
        if (sightings.Any(CauseGravity.IsGrave) || trials.Any(trial => trial.IsGrave))
            return CauseClass.Grave;
        if (trials.Any(trial => trial.Verdict == Verdict.Invalid))
            return CauseClass.Regression;
        if (trials.Any(trial => trial.Base.Shown > 0))
            return CauseClass.OldBug;
        var isAbsent = trials.Any(trial => trial is { Candidate.Runs: > 0, Base.Runs: > 0 })
            && trials.All(trial => trial.Candidate.Shown == 0);
        return isAbsent && sightings is [var only] && CauseGravity.IsWrongAnswer(only)
            ? CauseClass.SeenOnce
            : CauseClass.Undecided;
    }

    /// <summary>Whether a cause is sorted. A listed one is not new, and a fixed bug must never come back.</summary>
    public static bool IsNew(Cause cause) => !CauseIdentity.IsCovered(cause) && cause.Unfixed.IsEmpty;

    /// <summary>Names a cause across runs and shards. Of a known issue, only what it does not accept is new.</summary>
    public static string Name(Cause cause) =>
        string.Join(", ", cause.NotAccepted.Order(StringComparer.Ordinal).Prepend(CauseIdentity.Of(cause).Key));

    /// <summary>Groups the new causes of a campaign's runs by their <see cref="Name"/>.</summary>
    public static ILookup<string, (CampaignOutcome Run, Cause Cause)> ListNew(IEnumerable<CampaignOutcome> runs) =>
        runs.Where(run => run.HasViolations)
            .SelectMany(run => run.Judgement!.Causes.Where(IsNew), (run, cause) => (run, cause))
            .ToLookup(one => Name(one.cause), StringComparer.Ordinal);
}
