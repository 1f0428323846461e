using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>The part of a known issue that a campaign's verdict and reports need.</summary>
internal sealed record StoredIssue(string Id, string Link, string? Scenario)
{
    public string? Summary { get; init; }

    public ImmutableArray<string>? Breaks { get; init; }

    public ImmutableArray<Harm>? Harm { get; init; }

    public IssueNeeds? Needs { get; init; }

    public string? Root { get; init; }

    public static StoredIssue Of(KnownIssue issue) => new(issue.Id, issue.Link, issue.Scenario)
    {
        Summary = issue.Summary,
        Breaks = IssuePromises.List(issue),
        Harm = issue.AllHarms,
        Needs = issue.Needs,
        Root = issue.Root,
    };

    /// <summary>
    /// Converts back to a known issue. Takes the harms and broken guarantees from the shipped list if an older file
    /// lacks them.
    /// </summary>
    public KnownIssue Restore()
    {
        var shipped = KnownIssueFile.ShippedIssues.FirstOrDefault(one => one.Id == Id && one.Link == Link);
        var source = shipped is null || (Harm is not null && Breaks is not null) ? this : Of(shipped);
        return new(Id, Link)
        {
            Scenario = Scenario,
            Summary = source.Summary,
            Breaks = source.Breaks ?? [],
            Harms = source.Harm ?? [],
            Needs = source.Needs,
            Root = source.Root,
        };
    }
}
