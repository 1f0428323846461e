using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tools.Manual;

/// <summary>The tables of docs/findings.md.</summary>
internal static class FindingsPage
{
    private const string Marker = "<!-- The rest is generated from the shipped list by `make docs`. Do not edit. -->";

    private static readonly string[] ConfirmedByPatch = ["U-05", "U-20", "U-36", "U-38", "U-81", "U-97"];

    /// <summary>Returns the page with its generated part renewed.</summary>
    public static string Update(string page)
    {
        var sections = HarmOrder.GroupByRoot(KnownIssueFile.ReadShipped())
            .GroupBy(same => same.First().MainHarm, FormatSection)
            .Append(FormatFixed(KnownIssueFile.ShippedIssues.Where(issue => issue.IsFixed)));
        return $"{page.Split(Marker)[0]}{Marker}\n\n{string.Join("\n\n", sections)}\n";
    }

    private static string FormatFixed(IEnumerable<KnownIssue> issues) => $"""
        ## Fixed

        | id | fixed in | bug |
        |---|---|---|
        {string.Join('\n', issues.Select(issue => $"| {FormatId(issue)} | {issue.FixedIn} | {issue.Summary} |"))}
        """;

    private static string FormatId(KnownIssue issue) => $"{issue.Id} <a id=\"{issue.Link.Split('#')[^1]}\"></a>";

    private static string FormatSection(Harm harm, IEnumerable<IEnumerable<KnownIssue>> roots) => $"""
        ## Harm: {HarmOrder.Describe(harm)}

        | id | harm, if other | takes, besides requests | trigger | effect | look at |
        |---|---|---|---|---|---|
        {string.Join('\n', roots.SelectMany(same => same.Select((issue, place) => FormatRow(issue, harm, place))))}
        """;

    /// <param name="harm">The harm of the section.</param>
    /// <param name="place">The issue's position among those with its root.</param>
    private static string FormatRow(KnownIssue issue, Harm harm, int place)
    {
        var harms = HarmOrder.DescribeHarms(issue);
        var root = place == 0 ? $"Root: {issue.Root}" : "Same root";
        string?[] cells =
        [
            FormatId(issue),
            harms == HarmOrder.Describe(harm) ? "" : harms,
            issue.Needs == IssueNeeds.Requests ? "" : HarmOrder.Describe(issue.Needs),
            issue.Trigger,
            issue.Root is null ? issue.Effect : $"{issue.Effect} {root}.",
            string.Join(", ", issue.Source.Select(place => $"`{place}`"))
                + (ConfirmedByPatch.Contains(issue.Id, StringComparer.Ordinal) ? " (confirmed)" : ""),
        ];
        return $"| {string.Join(" | ", cells)} |";
    }
}
