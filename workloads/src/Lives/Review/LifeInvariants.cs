using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Decides which violations of one step count against the candidate.</summary>
/// <param name="review">The differences of the step, and the fork that it lies behind.</param>
/// <param name="isShared">
/// Checks whether both builds have had an unlisted violation after the same fault, so that a race may cause it.
/// </param>
internal sealed class LifeInvariants(LifeRecord step, StepReview review, LifeBugs bugs, Predicate<string> isShared)
{
    /// <summary>The trials of the step before, if they were kept.</summary>
    public IReadOnlyList<LifeTrial> Before { get; init; } = [];

    /// <summary>
    /// Whether the candidate goes further than the base for a good reason, and so may meet a bug that the base cannot.
    /// </summary>
    private bool IsAheadOfBase => review.IsForked && review.Fork switch
    {
        null or { Direction: Direction.Safer or Direction.Stricter or Direction.New } => true,
        var fork => new StepCourse(fork.Trial.Base!) is var old
            && (old.Ending == Ending.Stalls || (old.Exit is not null && !fork.IsExit && bugs.IsTextOfFixed(old.Exit))),
    };

    public IEnumerable<LifeFinding> List() => step.Trials
        .SelectMany(trial => trial.Candidate[LifeOutcome.Violations], LifeChange.OfViolation)
        .DistinctBy(change => change.Now).Where(change => !IsUnrepaired(change)).Select(Decide);

    /// <summary>Returns the id of the open bug that lists a violation, in this life or as an exit in any.</summary>
    public static (string? Id, Listing Listing) FindOpen(LifeChange change, LifeBugs bugs)
    {
        if (LifeBugs.Find(bugs.Open, change.Life, change.Now) is { } issue)
            return (issue.Id, Listing.Open);
        var id = change.Trial.Candidate.Errors
            .Where(error => change.IsExit && change.Now.EndsWith(error.Signature, StringComparison.Ordinal))
            .Select(error => KnownExits.FindSimilar(error, bugs.Open)).FirstOrDefault(found => found is not null);
        return (id, id is null ? Listing.None : Listing.OpenElsewhere);
    }

    /// <summary>If both builds exit and only the text differs, that is a rewording. A new crash is not.</summary>
    private static bool IsInBase(LifeChange change, LifeTrial trial) => trial.Base is { } old && (change.IsIn(old)
        || (change.IsExit && StepCourse.ListHarms(old).Contains(change.Subject, StringComparer.Ordinal)
            && (old.HasCrashed || !trial.Candidate.HasCrashed)));

    private LifeFinding Decide(LifeChange change)
    {
        var (trials, (id, listing)) = (step.Trials, FindOpen(change, bugs));
        var tally = new Tally(
            trials.Count + step.CleanTrials,
            trials.Count(trial => change.IsIn(trial.Candidate)),
            trials.Exists(trial => trial.Base is not null) ? trials.Count(trial => IsInBase(change, trial)) : null);
        if (listing == Listing.Open && IsAheadOfBase)
            return new(change, tally, Ruling.Passes) { IsAhead = true };
        var closed = listing == Listing.Open ? null : LifeBugs.Find(bugs.Closed, change.Life, change.Now);

        // A node that is still busy with a call has lost nothing.
        var isSlow = change.Subject == LifeViolations.NotServing || (change.Subject == LifeViolations.Unreadable
            && trials.TrueForAll(one => !change.IsIn(one.Candidate) || one.Candidate[LifeOutcome.Stuck].Count > 0));
        var isRacy = isSlow || (closed is null && (id is not null || isShared(change.Now)));
        var observation = isRacy ? Observation.RacyViolation : Observation.Violation;
        var ruling = VerdictTable.Decide(observation, tally, closed is null ? listing : Listing.Fixed);
        return new(change with { Returns = closed?.Id }, tally, ruling) { IsRacy = isRacy };
    }

    /// <summary>If the repair could not undo the damage, the same refusal is right.</summary>
    private bool IsUnrepaired(LifeChange change) => change.Life.Step.Start is { Repairs: true }
        && Before.Any(trial => trial.MayKeepDamage && change.Now == $"{LifeViolations.Stops}: {trial.Candidate.Exit}");
}
