namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>Why a request failed or was slow, in the order of the report.</summary>
internal enum Reason
{
    Unexplained,

    /// <summary>A fault or an election affected the request, but its error is not listed as expected.</summary>
    UnlistedError,

    KnownIssue,
    StarvedMachine,
    Fault,
    Election,
    RolloutStep,
    Lawful,
}
