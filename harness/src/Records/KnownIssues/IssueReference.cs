using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>A failure cause's reference to a known issue.</summary>
/// <param name="Id">Its id, which may have spaces.</param>
/// <param name="Link">Where it is described; empty for nowhere.</param>
internal sealed record IssueReference(string Id, string Link)
{
    /// <summary>The link, if a browser can safely follow it from any machine.</summary>
    public string? Url =>
        Uri.TryCreate(Link, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" ? url.AbsoluteUri : null;

    /// <summary>The issue's description; null unless it is in the shipped list.</summary>
    public IssueDescription? Description => IssueDescription.Find(Link);

    /// <summary>
    /// Tells a terminal user where to read about the issue. Built-in issues give the <c>explain</c> command, since the
    /// manual may not be installed. Others give their link.
    /// </summary>
    public string Lookup => Description is null ? Link : $"see elastickv-jepsen explain {Id}";

    /// <param name="known">The id, a space and the link, as verdicts store them.</param>
    /// <param name="issues">The entries, where they are at hand. Without them, a link is taken to be one word.</param>
    public static IssueReference Parse(string known, IEnumerable<KnownIssue>? issues = null)
    {
        if (issues?.FirstOrDefault(issue => issue.ToString() == known) is { } listed)
            return new(listed.Id, listed.Link ?? "");
        var id = CauseIdentity.FindIssueId(known);
        return new(id, known[id.Length..].TrimStart());
    }

    /// <summary>Checks whether a stored reference has this issue's id, regardless of its link.</summary>
    public static bool Names(string? known, KnownIssue issue) =>
        known is not null && Parse(known, [issue]).Id == issue.Id;
}
