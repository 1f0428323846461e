namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>The condition needed to trigger a bug, most likely first.</summary>
internal enum IssueNeeds
{
    Requests,
    Fault,
    Operator,
    Setting,
}
