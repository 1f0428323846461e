namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>A reply that the fix of a bug corrects, so that its change needs no approval.</summary>
/// <param name="Request">A regular expression for the request, or for the field of a life's outcome.</param>
/// <param name="Old">A regular expression for the reply with the bug, as a comparison prints it.</param>
/// <param name="New">A regular expression for the corrected reply.</param>
internal sealed record IssueCorrection(string Request, string Old, string New)
{
    /// <summary>
    /// A regular expression for the last cluster step before an admin call, for the route of a client's request, or for
    /// the steps of a life; null for any.
    /// </summary>
    public string? After { get; init; }

    public bool AppliesAfter(string context) => After is null || KnownIssue.Pattern(After).IsMatch(context);

    public bool Describes(string request, string old, string now) => KnownIssue.Pattern(Request).IsMatch(request)
        && KnownIssue.Pattern(Old).IsMatch(old) && KnownIssue.Pattern(New).IsMatch(now);

    /// <summary>Checks a fact of a life, which may be gained or lost on its own. The absent side is empty.</summary>
    public bool DescribesFact(string field, string old, string now) => KnownIssue.Pattern(Request).IsMatch(field)
        && (old is "" || KnownIssue.Pattern(Old).IsMatch(old)) && (now is "" || KnownIssue.Pattern(New).IsMatch(now));
}
