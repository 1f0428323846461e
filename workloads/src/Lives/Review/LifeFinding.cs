using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>A change with each build's trials, and with what lets it pass, if anything does.</summary>
internal sealed record LifeFinding(LifeChange Change, TriedFinding Trials)
{
    public Ruling Ruling { get; } = Rule.Decide(Trials);

    /// <summary>A life in which the same input harms only the base, so that refusing the input is safe.</summary>
    public Life? HarmsBaseIn { get; init; }

    public ApprovalLine? ApprovedBy { get; init; }

    /// <summary>Whether it is an open bug that the candidate meets because it goes further than the base.</summary>
    public bool IsAhead { get; init; }

    /// <summary>Whether so many replays were void that another is not worth its time.</summary>
    public bool IsFutile { get; init; }

    public bool NeedsReplay => !IsFutile && Rule.NeedsTrial(Trials);

    public bool IsGrave => Trials.Severity == Severity.Grave;

    /// <summary>Whether the trials alone let it pass: it is chance, listed, or in the base too.</summary>
    public bool IsDismissed => Decide(isExcused: false) == Verdict.Valid;

    /// <summary>Whether the trials hold it against the candidate, although it may have an excuse.</summary>
    public bool IsConfirmed => Decide(isExcused: false) == Verdict.Invalid;

    /// <summary>Whether the candidate has shown it in every trial so far, and the base in none.</summary>
    public bool IsSteady => Trials is { Candidate: { Shown: > 0 } ours, Base: not { Shown: > 0 } }
        && ours.Shown == ours.Runs;

    public bool IsFirm => IsConfirmed || (IsSteady && !IsDismissed);

    public bool NeedsNoApproval =>
        Change is { Direction: Direction.Safer or Direction.New } or { Fixes: not null } || HarmsBaseIn is not null;

    public bool Passes => Decide(NeedsNoApproval || ApprovedBy is not null) == Verdict.Valid;

    /// <summary>Whether it would pass if another life showed that its input harms the base.</summary>
    public bool MayBeSafer => Change.Life.IsDamaged && Change switch
    {
        { Direction: Direction.Stricter } => Change.IsRefusal,
        { Direction: Direction.Reworded, Life.Step: var step } => step.IsStart || step.IsFault,
        _ => false,
    };

    private Verdict Decide(bool isExcused) => FindingVerdicts.Of(Trials, isExcused);
}
