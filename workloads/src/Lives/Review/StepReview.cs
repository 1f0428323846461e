using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>What all trials of one step show, and what that means for the rest of its life.</summary>
internal sealed record StepReview
{
    /// <summary>The review before the first step.</summary>
    public static StepReview Start { get; } = new();

    public ImmutableArray<LifeFinding> Findings { get; init; } = [];

    /// <summary>Whether the builds are on different paths, so that only invariants can be checked.</summary>
    public bool IsForked { get; init; }

    /// <summary>The change that has forked the life; null if a step's trials were void instead.</summary>
    public LifeChange? Fork { get; init; }

    /// <summary>The facts, queries and texts that earlier changes hide.</summary>
    public ImmutableHashSet<string> Ignored { get; init; } = [];

    /// <summary>Whether the builds' outcomes of this step were compared.</summary>
    public bool IsCompared { get; init; } = true;

    /// <summary>What did not happen, if this step has missed its aim.</summary>
    public string? Missed { get; init; }

    /// <summary>The fork's refusal, if this step shows that the refused input harms only the base.</summary>
    public LifeChange? SparesBase { get; init; }

    /// <summary>Counts the trials of a step, given the review of the step before it.</summary>
    /// <param name="keysBefore">The candidate's <see cref="StepComparison.DigestKeys"/> before the step.</param>
    public static StepReview Create(
        LifeRecord step, StepReview before, int? keysBefore, LifeBugs bugs, LifeMemory memory)
    {
        var review = Compare(step, before, keysBefore, bugs, memory);
        var proofs = CountProofs(step, before)
            .ExceptBy(review.Findings.Select(one => Identify(one.Change)), one => Identify(one.Change));
        return review with { Findings = review.Findings.AddRange(proofs) };
    }

    private static (Direction, string, string, string) Identify(LifeChange change) =>
        (change.Direction, change.Subject, change.Item, change.Now);

    /// <summary>
    /// Counts the grave differences of all trials, since a void trial, a fork or a stall must not hide them. For a void
    /// base, another of its trials stands in.
    /// </summary>
    private static IEnumerable<LifeFinding> CountProofs(LifeRecord step, StepReview before)
    {
        var paired = step.Trials.FindAll(trial => trial.Base is not null);
        var heard = paired.FindLast(trial => !trial.Base!.IsVoid)?.Base;
        return
            from trial in paired
            where trial.Differs || trial.Base!.IsVoid
            let known = trial.Base!.IsVoid ? trial with { Base = heard ?? trial.Base } : trial
            from change in StepComparison.ListProofs(
                known, !before.IsForked && trial is { IsVoid: true, Kind: not TrialKind.Rested }, before.Ignored)
            let counted = paired.FindAll(one => !one.IsVoid || change.IsIn(one.Candidate) || change.IsIn(one.Base!))
            select Count(change, counted, step);
    }

    private static StepReview Compare(
        LifeRecord step, StepReview before, int? keysBefore, LifeBugs bugs, LifeMemory memory)
    {
        // A trial that has let the timers run out is in another state, so only its exits count.
        var paired = step.Trials.FindAll(trial => trial.Base is not null);
        var plain = paired.FindAll(trial => trial.Kind != TrialKind.Rested);
        var aimed = plain.FindAll(trial => !trial.IsVoid);
        var review = before with { Findings = [], Missed = null, SparesBase = null, IsCompared = !before.IsForked };
        if (plain is [var first, ..] && aimed is [])
        {
            review = review with { IsForked = true, IsCompared = false, Missed = first.Missed };
            return review with { Findings = [.. CountVoid(step, plain, before.IsForked)] };
        }

        if (before.IsForked)
        {
            return Agrees(step, aimed, before.Ignored, bugs)
                ? review with { IsForked = false, Fork = null, IsCompared = true }
                : review with { SparesBase = FindHarmfulInput(before.Fork, aimed) };
        }

        // A later trial has more evidence, such as the nodes' logs.
        var findings = Enumerable.Reverse(aimed)
            .SelectMany(trial => StepComparison.List(trial, keysBefore, before.Ignored, bugs))
            .Select(change => StepComparison.FindLostGuard(change, memory, bugs))
            .DistinctBy(Identify)
            .Select(change => Count(change, change.IsExit ? paired.FindAll(one => !one.IsVoid) : aimed, step))
            .ToList();
        var firm = findings.Where(one => one.IsFirm).Select(one => one.Change).ToList();

        // An unsteady difference forks the life too, unless it would only excuse what follows.
        var fork = firm.Find(change => change.Forks) ?? findings.Find(one =>
            one is { IsDismissed: false, Change: { Forks: true, Direction: not Direction.Safer } })?.Change;
        return review with
        {
            Findings = [.. findings.Select(one => ShareFix(one, firm))],
            IsForked = fork is not null,
            Fork = fork,
            Ignored = before.Ignored.Union(firm.Select(change => change.Hides).OfType<string>()),
            SparesBase = FindHarmfulInput(fork, aimed),
        };
    }

    private static LifeFinding Count(LifeChange change, List<LifeTrial> trials, LifeRecord step)
    {
        var ours = step.Count(trials, one => change.IsIn(one.Candidate));
        var theirs = step.Count(trials, one => change.IsIn(one.Base!));

        // Voters race in elections and windows. A harmless difference that comes and goes there is such a race.
        if (step.Life.HasVoters && ours.Shown < ours.Runs
            && change is { Direction: not Direction.Broken, Severity: not Severity.Grave, IsExit: false })
            ours = new(0, ours.Runs);
        return new(change, new(change.Severity, EvidenceThreshold.Step, ours, theirs)) { IsFutile = step.IsMostlyVoid };
    }

    /// <summary>
    /// Rules on a step whose trials were all void. A starved step is yet to be tested. Otherwise it counts only if the
    /// candidate alone keeps missing its aim, which may be approved if the candidate serves meanwhile. After a fork,
    /// the base is no reference.
    /// </summary>
    private static IEnumerable<LifeFinding> CountVoid(LifeRecord step, List<LifeTrial> trials, bool isForked)
    {
        var last = trials[^1];
        var isOwn = !isForked && trials.TrueForAll(one => one.Candidate.IsVoid && !one.Base!.IsVoid);
        var isStarved = isForked
            ? trials.TrueForAll(one => one.Differs && one.Candidate.IsStarved)
            : trials.Exists(one => one.Differs && (one.Candidate.IsStarved || one.Base!.IsStarved));
        if (step.CleanTrials > 0 || !(isOwn || isStarved))
            yield break;
        var serves = !isStarved && last.Candidate[LifeOutcome.Violations].Count == 0;
        var direction = serves ? Direction.Halts : Direction.Broken;
        var change = new LifeChange(last, direction, StepComparison.NameSubject(step.Life), step.Life.Step.Name)
        {
            Field = LifeOutcome.Missed,
            Old = $"{new StepCourse(last.Base!)}",
            Now = isStarved ? "the machine was behind" : last.Missed ?? "a listed race ended a node before it",
        };
        var (count, threshold) = (isOwn ? trials.Count : 0, EvidenceThreshold.Step with { QuietTrials = 0 });
        var found = new TriedFinding(change.Severity, threshold, new(count, count), new Tally(0, count));
        yield return new(change, found with { IsRacy = !isStarved }) { IsFutile = step.IsMostlyVoid };
    }

    /// <summary>A fix that explains one fact explains all that it hides, such as the epochs of other fields.</summary>
    private static LifeFinding ShareFix(LifeFinding finding, List<LifeChange> firm) =>
        finding.Change is { Fixes: null, Hides: { } hidden }
        && firm.Find(other => other.Fixes is not null && other.Hides == hidden) is { } explained
            ? finding with { Change = finding.Change with { Fixes = explained.Fixes } }
            : finding;

    /// <summary>Checks whether both builds serve with the same keys and data again.</summary>
    private static bool Agrees(
        LifeRecord step, List<LifeTrial> trials, ImmutableHashSet<string> ignored, LifeBugs bugs) =>
        trials is []
            ? step.HasEqualKeys
            : trials.TrueForAll(trial => LifeRecord.ServesWithKeys(trial.Base!)
                && StepComparison.List(trial, keysBefore: null, ignored, bugs) is []);

    private static LifeChange? FindHarmfulInput(LifeChange? fork, List<LifeTrial> trials) =>
        fork is { IsRefusal: true, Life.IsDamaged: true } && (fork.Direction == Direction.Safer
            || (trials is not [] && trials.TrueForAll(trial =>
                StepCourse.ListSpared(trial.Base!, trial.Candidate).Exists(kind => kind != LifeViolations.NotServing))))
            ? fork
            : null;
}
