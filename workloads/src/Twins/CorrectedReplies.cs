using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Matches a changed reply to the replies that the entries of fixed bugs name as corrected.</summary>
internal sealed class CorrectedReplies(IEnumerable<KnownIssue> closed)
{
    /// <summary>Returns the id of the bug whose fix makes this change, or null.</summary>
    public string? FindFixed(Suspect suspect) => Find(suspect, (one, request) =>
        one.Describes(request, suspect.Expected.Text, suspect.Actual.Text) && one.AppliesAfter(ReadContext(suspect)));

    /// <summary>Returns the id of the bug whose wrong reply has replaced a right one, in any state, or null.</summary>
    public string? FindReversed(Suspect suspect) =>
        Find(suspect, (one, request) => one.Describes(request, suspect.Actual.Text, suspect.Expected.Text));

    private static string ReadContext(Suspect suspect) => suspect.Sequence.Table.Protocol == RequestTable.Admin
        ? Format(suspect.Sequence.Requests[..suspect.At].LastOrDefault(row => !AdminRow.IsCall(row) && !row.IsSleep))
        : suspect.Sequence.Route.Name;

    private static string Format(Request? request) => $"{request?.Operation} {request?.Arguments}".Trim();

    private string? Find(Suspect suspect, Func<IssueCorrection, string, bool> matches) => suspect.Actual.IsLost
        ? null
        : closed.FirstOrDefault(issue => issue.Corrects.Any(one => matches(one, Format(suspect.Actual.Sent))))?.Id;
}
