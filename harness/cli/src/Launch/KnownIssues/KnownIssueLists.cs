using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

internal static class KnownIssueLists
{
    public const string NoList = "none";

    /// <summary>Splits comma-separated lists of ids.</summary>
    public static ImmutableArray<string> SplitIds(IEnumerable<string> values) =>
        [.. values.SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries)).Where(id => id.Length > 0)];

    /// <summary>The values of <c>--known-issues</c> that name a list.</summary>
    public static string[] RemoveNone(string[] named) =>
        Array.FindAll(named, list => list != NoList || File.Exists(list));

    public static List<KnownIssue> Combine(string[] sources) => Combine(sources, ConfigFile.ReadText);

    public static List<KnownIssue> Combine(string[] sources, Func<string, string> readText)
    {
        try
        {
            var lists = KnownIssueFile.ReadAll(sources, readText);
            foreach (var (list, source) in lists.Zip(sources).Where(pair => pair.Second != KnownIssueFile.Shipped))
            {
                IssuePromises.CheckNames(list, source);
                KnownIssueValidator.CheckNames(list, source, IssueScenarios.AllowedIn(list), FaultCatalogue.All);
                LifeBugs.Validate(list, source);
                Misspellings.Check(list, source);
            }

            var byId = lists.SelectMany(list => list).GroupBy(issue => issue.Id, StringComparer.Ordinal);
            return [.. byId.Select(versions => versions.Last())];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            var files = string.Join(" or ", sources.Where(source => source != KnownIssueFile.Shipped));
            throw new BadInputException($"--known-issues {files} cannot be read: {exception.Message}", exception);
        }
    }
}
