using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>Finds the entries whose summaries title known bugs. A verdict stores only an entry's id and link.</summary>
internal static class IssueTitles
{
    /// <summary>Returns the entries of the lists in a run's folder, and then the shipped ones.</summary>
    public static ImmutableArray<KnownIssue> Read(RunFolder run)
    {
        var folder = Path.Combine(run.Root, "known-issues");
        try
        {
            var copies = Directory.Exists(folder) ? Directory.GetFiles(folder, "*", SearchOption.AllDirectories) : [];
            return copies is []
                ? KnownIssueFile.ShippedIssues
                : [.. KnownIssueFile.ReadAll([KnownIssueFile.Shipped, .. copies]).Reverse().SelectMany(list => list)];
        }
        catch (Exception e) when (e is MalformedInputException or IOException or UnauthorizedAccessException)
        {
            return KnownIssueFile.ShippedIssues;
        }
    }

    /// <summary>Returns the summary of the shipped entry with this id and link, or null.</summary>
    public static string? FindShipped(string? id, string? link) =>
        KnownIssueFile.ShippedIssues.FirstOrDefault(issue => issue.Id == id && issue.Link == link)?.Summary;
}
