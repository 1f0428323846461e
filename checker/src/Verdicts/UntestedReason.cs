namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Why something was not tested.</summary>
public enum UntestedReason
{
    /// <summary>It was attempted, but what must be observed for it to count was not observed.</summary>
    NotReached,

    /// <summary>The node gave positive evidence that it lacks the feature, such as gRPC Unimplemented.</summary>
    Unsupported,

    /// <summary>This machine, user or driver cannot do it.</summary>
    Unavailable,

    /// <summary>It was left out so that a known bug does not hide others.</summary>
    Avoided,

    /// <summary>A part of a check has nothing to decide in this run. This never affects a verdict.</summary>
    NotApplicable,

    /// <summary>The check found violations, in a kind of plan in which a known issue spoils it.</summary>
    Quarantined,
}
