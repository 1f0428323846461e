namespace Elastickv.Jepsen.Harness.Records.Outcomes;

internal enum OutcomeReason
{
    /// <summary>Valid: every check passed.</summary>
    NoViolation,

    /// <summary>Valid: every violation is an accepted known issue.</summary>
    OnlyKnownIssues,

    /// <summary>Valid: an accepted bug prevented checks that other runs decided.</summary>
    DecidedElsewhere,

    /// <summary>Valid: the build is no worse than its base.</summary>
    SameAsBase,

    /// <summary>Invalid: no known issue covers a violation.</summary>
    NewCause,

    /// <summary>Invalid: every violation is a known issue, but known issues are not accepted.</summary>
    KnownNotAccepted,

    /// <summary>Invalid: the build is worse than its base.</summary>
    WorseThanBase,

    /// <summary>Unknown: a check could not decide.</summary>
    Inconclusive,

    /// <summary>Unknown: a starting node neither served nor exited. A successful retry does not clear this.</summary>
    HungStart,

    /// <summary>Unknown: a known issue or a bug that the base shares prevented a check.</summary>
    PreventedByKnownIssue,

    /// <summary>Unknown: avoiding known issues removed faults that the scenario is about.</summary>
    NotTested,

    /// <summary>Unknown: the comparison with the base ended without a result.</summary>
    ComparisonUndecided,

    /// <summary>Unknown: the suite could not carry out the run.</summary>
    NotCarriedOut,

    /// <summary>Valid: an earlier release let the only new violation pass, because it did not recur.</summary>
    SeenOnce,
}
