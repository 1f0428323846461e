using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>A run's final verdict and exit code, as determined by <see cref="OutcomePolicy"/>.</summary>
/// <param name="Reason">The reason, which determines the verdict.</param>
internal sealed record RunOutcome(OutcomeReason Reason)
{
    /// <summary>The violations that no known issue covers.</summary>
    public ImmutableArray<Cause> NewCauses { get; init; } = [];

    /// <summary>The violations that known issues cover, whether or not those are accepted.</summary>
    public ImmutableArray<Cause> KnownCauses { get; init; } = [];

    /// <summary>
    /// The inconclusive checks, each with only the findings that explain why. Those prevented by a known issue come
    /// last.
    /// </summary>
    public ImmutableArray<CheckResult> Undecided { get; init; } = [];

    public Verdict Verdict => Reason switch
    {
        OutcomeReason.NoViolation or OutcomeReason.OnlyKnownIssues => Verdict.Valid,
        OutcomeReason.DecidedElsewhere or OutcomeReason.SameAsBase or OutcomeReason.SeenOnce => Verdict.Valid,
        OutcomeReason.NewCause or OutcomeReason.KnownNotAccepted or OutcomeReason.WorseThanBase => Verdict.Invalid,
        _ => Verdict.Unknown,
    };

    public int ExitCode => Verdict switch
    {
        Verdict.Valid => 0,
        Verdict.Invalid => 1,
        _ => 2,
    };

    /// <summary>
    /// The first inconclusive finding that neither machine load nor an accepted bug explains. Retries cannot clear it.
    /// </summary>
    internal Finding? LastingDoubt { get; init; }

    /// <summary>Whether accepted bugs account for all of the run's inconclusive checks.</summary>
    internal bool IsPrevented =>
        IsCutShort || Reason is OutcomeReason.PreventedByKnownIssue or OutcomeReason.DecidedElsewhere;

    /// <summary>
    /// Whether a known bug prevented some of the run's checks. The campaign lists those checks as not tested.
    /// </summary>
    internal bool IsCutShort { get; init; }
}
