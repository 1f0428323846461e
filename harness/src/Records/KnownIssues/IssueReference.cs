namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>The known issue that a cause names.</summary>
/// <param name="Id">Its id, which may have spaces.</param>
/// <param name="Link">Where it is described; empty for nowhere.</param>
internal sealed record IssueReference(string Id, string Link)
{
    /// <summary>The link, if a browser can safely follow it from any machine.</summary>
    public string? Url =>
        Uri.TryCreate(Link, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" ? url.AbsoluteUri : null;

    /// <summary>What the manual says about it, if that is where the link leads.</summary>
    public IssueDescription? Description => IssueDescription.Find(Link);

    /// <summary>Where a reader in a terminal learns more. The manual's path means nothing in another checkout.</summary>
    public string Lookup => Description is null ? Link : $"see elastickv-jepsen explain {Id}";

    /// <param name="known">The id, a space and the link, as verdicts store them.</param>
    /// <param name="issues">The entries, where they are at hand. Without them, a link is taken to be one word.</param>
    public static IssueReference Parse(string known, IEnumerable<KnownIssue>? issues = null)
    {
        if (issues?.FirstOrDefault(issue => issue.ToString() == known) is { } listed)
            return new(listed.Id, listed.Link ?? "");
        var space = known.LastIndexOf(' ');
        return space < 0 ? new(known, "") : new(known[..space], known[(space + 1)..]);
    }

    /// <summary>Whether a stored verdict names this entry, whose link may have changed since.</summary>
    public static bool Names(string? known, KnownIssue issue) =>
        known is not null && Parse(known, [issue]).Id == issue.Id;
}
