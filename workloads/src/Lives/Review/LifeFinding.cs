using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>A change with the count of its trials, and with what lets it pass, if anything does.</summary>
/// <param name="Ruling">Whether it is chance, or repeats often enough to count.</param>
internal sealed record LifeFinding(LifeChange Change, Tally Tally, Ruling Ruling)
{
    /// <summary>A life in which the same input harms only the base, so that refusing the input is safe.</summary>
    public Life? HarmsBaseIn { get; init; }

    public ApprovalLine? ApprovedBy { get; init; }

    /// <summary>Whether it is a violation that a busy machine or a race of both builds can also cause.</summary>
    public bool IsRacy { get; init; }

    /// <summary>Whether it is an open bug that the candidate meets because it goes further than the base.</summary>
    public bool IsAhead { get; init; }

    /// <summary>Whether it is confirmed, or has shown in every trial so far.</summary>
    public bool IsFirm => Ruling == Ruling.Fails || (Ruling == Ruling.NeedsReplay && Tally.Hits == Tally.Trials);

    public bool NeedsNoApproval =>
        Change is { Direction: Direction.Safer or Direction.New } or { Fixes: not null } || HarmsBaseIn is not null;

    public bool Passes => Ruling == Ruling.Passes || NeedsNoApproval || ApprovedBy is not null;

    /// <summary>Whether it would pass if another life showed that its input harms the base.</summary>
    public bool MayBeSafer => Change.Life.IsDamaged && Change switch
    {
        { Direction: Direction.Stricter } => Change.IsRefusal,
        { Direction: Direction.Reworded, Life.Step: var step } => step.IsStart || step.IsFault,
        _ => false,
    };
}
