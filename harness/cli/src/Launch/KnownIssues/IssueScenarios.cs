using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>
/// Validates scenario names in known issues. Scenario files can have any name, so only names one typo away from a
/// built-in one are rejected.
/// </summary>
internal static class IssueScenarios
{
    private static readonly ImmutableArray<string> BuiltIn = [.. ScenarioCatalogue.All.Select(one => one.Name)];

    public static ImmutableArray<string> AllowedIn(IEnumerable<KnownIssue> issues) =>
        [.. BuiltIn.Union(
            issues.Select(issue => issue.Scenario).OfType<string>().Where(IsAllowed), StringComparer.Ordinal)];

    public static bool IsAllowed(string name) => BuiltIn.Contains(name) || !BuiltIn.Any(other => IsNear(name, other));

    /// <summary>Warns of entries whose scenario a complete campaign lacks, since it can never show their fix.</summary>
    public static IEnumerable<string> DescribeMissing(Campaign campaign, ImmutableArray<CampaignRun> runs) =>
        from issue in campaign.KnownIssues
        where campaign.IsComplete && issue.Scenario is { } name && !BuiltIn.Contains(name)
            && !runs.Any(run => run.Name == name)
        select $"Warning: {issue.Id} names the scenario {issue.Scenario}, which is not built in or planned: "
            + "correct the entry, or add the file to --scenarios.";

    /// <summary>Whether one letter was added, lost or changed, or two were swapped.</summary>
    private static bool IsNear(string one, string other)
    {
        var same = one.AsSpan().CommonPrefixLength(other);
        (one, other) = (one[same..], other[same..]);
        while (one.Length > 0 && other.Length > 0 && one[^1] == other[^1])
            (one, other) = (one[..^1], other[..^1]);
        return (one.Length <= 1 && other.Length <= 1)
            || (one is [var first, var second] && other == $"{second}{first}");
    }
}
