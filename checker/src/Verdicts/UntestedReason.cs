namespace Elastickv.Jepsen.Checker.Verdicts;

public enum UntestedReason
{
    /// <summary>The test was attempted, but its required effects were not observed.</summary>
    NotReached,

    /// <summary>The node gave positive evidence that it lacks the feature, such as gRPC Unimplemented.</summary>
    Unsupported,

    /// <summary>This machine, user or driver cannot run the test.</summary>
    Unavailable,

    /// <summary>The test was left out so that a known bug does not hide others.</summary>
    Avoided,

    /// <summary>A part of a check has nothing to decide in this run. This never affects a verdict.</summary>
    NotApplicable,

    /// <summary>Only in verdicts of earlier releases: a known issue set the check's violations aside.</summary>
    Quarantined,

    /// <summary>The campaign does not set out to test it. This never affects a verdict.</summary>
    LeftOut,

    /// <summary>The check is off, because the node has data in a format that the suite does not know.</summary>
    UnknownFormat,
}
