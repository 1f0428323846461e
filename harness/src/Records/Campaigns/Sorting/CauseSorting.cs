using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>Hands the new causes of a nightly with <c>--last-good</c> to the rule.</summary>
internal static class CauseSorting
{
    /// <param name="sightings">The cause, as each of the night's runs that showed it reports it.</param>
    /// <param name="trials">What its request file, or repeats of its plan, gave on both builds.</param>
    public static (Ruling Ruling, Severity Severity) Sort(
        IReadOnlyList<Cause> sightings, IReadOnlyList<ComparedCause> trials)
    {
        var severity = trials.Any(trial => trial.IsGrave) ? Severity.Grave : sightings.Min(CauseGravity.Of);

        // Each shard has spent its share of the significance level, so the sum of their trials proves nothing more.
        var sum = new TriedFinding(
            severity, EvidenceThreshold.Run with { Significance = 0 }, Sum(one => one.Candidate), Sum(one => one.Base))
        {
            First = new(sightings.Count, sightings.Count),
        };

        // The counts do not show everything that a shard has held against the candidate, such as more damage.
        var objections = trials.Where(trial => trial.Ruling == Ruling.Worse || trial.Base.Shown > 0)
            .Select(trial => trial.Ruling);
        return (objections.Append(Rule.Decide(sum)).Max(), severity);

        Tally Sum(Func<ComparedCause, Tally> side) =>
            trials.Aggregate(default(Tally), (all, trial) => all.Add(side(trial)));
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
