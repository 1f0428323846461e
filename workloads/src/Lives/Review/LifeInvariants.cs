using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Counts each violation of one step on both builds.</summary>
/// <param name="review">The differences of the step, and the fork that it lies behind.</param>
internal sealed class LifeInvariants(LifeRecord step, StepReview review, LifeBugs bugs, LifeMemory memory)
{
    /// <summary>The trials of the step before, if they were kept.</summary>
    public IReadOnlyList<LifeTrial> Before { get; init; } = [];

    /// <summary>
    /// Whether the candidate goes further than the base for a good reason, and so may meet a bug that the base cannot.
    /// </summary>
    private bool IsAheadOfBase => review.IsForked
        && step.Trials.TrueForAll(trial => trial.Base is null || !IsServing(trial.Base))
        && review.Fork switch
        {
            null or { Direction: Direction.Safer or Direction.Stricter or Direction.New } => true,
            var fork => new StepCourse(fork.Trial.Base!) is var old && (old.Ending == Ending.Stalls
                || (old.Exit is not null && !fork.IsExit && bugs.IsTextOfFixed(old.Exit))),
        };

    public IEnumerable<LifeFinding> List() => step.Trials
        .SelectMany(trial => trial.Candidate[LifeOutcome.Violations], LifeChange.OfViolation)
        .DistinctBy(change => change.Now).Where(change => !IsUnrepaired(change)).Select(Count).OfType<LifeFinding>();

    /// <summary>Finds the open bug that lists a violation, either in this life or as an exit in any.</summary>
    public static (string? Id, bool IsInThisLife) FindOpen(LifeChange change, LifeBugs bugs)
    {
        if (LifeBugs.Find(bugs.Open, change.Life, change.Now) is { } issue)
            return (issue.Id, true);
        var ids = change.Trial.Candidate.Errors
            .Where(error => change.IsExit && change.Now.EndsWith(error.Signature, StringComparison.Ordinal))
            .Select(error => KnownExits.FindSimilar(error, bugs.Open));
        return (ids.FirstOrDefault(id => id is not null), false);
    }

    private static bool IsServing(LifeOutcome outcome) => new StepCourse(outcome).Ending == Ending.Accepts
        && !outcome[LifeOutcome.Violations].Contains(LifeViolations.NotServing);

    /// <summary>If both builds exit and only the text differs, that is a rewording. A new crash is not.</summary>
    private static bool IsInBase(LifeChange change, LifeTrial trial) => trial.Base is { } old && (change.IsIn(old)
        || (change.IsExit && StepCourse.ListHarms(old).Contains(change.Subject, StringComparer.Ordinal)
            && (old.HasCrashed || !change.Trial.Candidate.HasCrashed)));

    /// <summary>Checks whether a violation rests only on requests that were not served, which prove nothing.</summary>
    private static bool IsSilence(LifeChange change, LifeOutcome side) => change.Subject switch
    {
        LifeViolations.NotServing => true,
        LifeViolations.Unreadable => (side.IsVoid || side[LifeOutcome.Stuck].Count > 0)
            && !side.Failures.Append(change.Now).Any(StorageErrors.IsDamage),
        _ => change.IsExit && side.IsStruckByRace && !side.HasCrashed && !side.Errors.Any(error => error.IsCrash),
    };

    /// <summary>Checks whether the base was too starved or stalled to show or rule out a violation.</summary>
    private static bool IsBaseSilent(LifeChange change, LifeTrial trial) => IsInBase(change, trial)
        ? IsSilence(change, trial.Base!) && !(change.IsExit && change.IsIn(trial.Base!))
        : trial.Base is { IsStarved: true } old && old[LifeOutcome.Stuck].Count > 0;

    /// <summary>Returns null for the silence of trials that have all missed their aim.</summary>
    private LifeFinding? Count(LifeChange change)
    {
        var isSilence = step.Trials.TrueForAll(one => !change.IsIn(one.Candidate) || IsSilence(change, one.Candidate));
        var ours = step.Count(step.Trials.Where(one => Counts(one.Candidate)), one => change.IsIn(one.Candidate));
        if (ours.Runs == 0 && !step.Trials.Exists(one => one.Candidate.IsStarved))
            return null;
        var (id, isOpenHere) = FindOpen(change, bugs);
        var closed = isOpenHere ? null : LifeBugs.Find(bugs.Closed, change.Life, change.Now);
        var isAhead = isOpenHere && IsAheadOfBase;

        // etcd's library panics at a Raft log that has gone back. Only a base can show that a build need not.
        var isExpected = isOpenHere || (change.Subject == LifeViolations.Crashes
            && change.Life.ListFaults().Exists(fault => fault.Step is { Verb: "old" } old && old.Has("log")));

        // A base that was always silent neither excuses the candidate nor accuses it.
        var paired = step.Trials.FindAll(one => one.Base is not null);
        var heard = paired.FindAll(one => isSilence ? Counts(one.Base!) : !IsBaseSilent(change, one));
        Tally? theirs = isAhead || closed is not null || (isSilence || isExpected ? heard : paired) is []
            ? null
            : step.Count(heard, one => IsInBase(change, one));
        var isRacy = isSilence || (closed is null && (id is not null || memory.IsShared(change)));
        var found = new TriedFinding(
            isSilence ? Severity.Outage : change.Severity, EvidenceThreshold.Step, ours, theirs)
        {
            IsListed = closed is null && (theirs is null
                ? isExpected || (id is not null && ours.Shown < EvidenceThreshold.Step.MinSightings)
                : isOpenHere && (ours.Shown, theirs.Value.Shown) == (1, 0)),
            IsRacy = isRacy && !(theirs is null && isExpected),
        };
        return new(change with { Returns = closed?.Id }, found)
        {
            IsAhead = isAhead && !step.Trials.Exists(one => IsInBase(change, one)),
            IsFutile = isSilence && step.IsMostlyVoid,
        };

        bool Counts(LifeOutcome side) => !isSilence || !side.IsVoid;
    }

    /// <summary>If the repair could not undo the damage, the same refusal is right.</summary>
    private bool IsUnrepaired(LifeChange change) => change.Life.Step.Start is { Repairs: true }
        && Before.Any(trial => trial.MayKeepDamage && change.Now == $"{LifeViolations.Stops}: {trial.Candidate.Exit}");
}
