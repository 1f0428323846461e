namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>What it takes to meet a bug, the most likely first.</summary>
internal enum IssueNeeds
{
    Requests,
    Fault,
    Operator,
    Setting,
}
