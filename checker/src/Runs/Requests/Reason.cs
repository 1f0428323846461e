namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>Why a request failed or was slow, in the order of the report.</summary>
internal enum Reason
{
    Unexplained,
    KnownIssue,
    StarvedMachine,
    Fault,
    Election,
    RolloutStep,
    Lawful,
}
