namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>Why a request failed or was slow, in the order of the report.</summary>
internal enum Reason
{
    Unexplained,

    /// <summary>A fault or an election reached the request, but no list has its error.</summary>
    UnlistedError,

    KnownIssue,
    StarvedMachine,
    Fault,
    Election,
    RolloutStep,
    Lawful,
}
