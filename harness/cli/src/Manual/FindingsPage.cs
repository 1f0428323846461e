using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Manual;

/// <summary>The tables of docs/findings.md.</summary>
internal static class FindingsPage
{
    private const string Marker = "<!-- The rest is generated from the shipped list by `make docs`. Do not edit. -->";

    /// <summary>Returns the page with its generated part renewed.</summary>
    public static string Update(string page)
    {
        var sections = HarmOrder.GroupByRoot(KnownIssueFile.ShippedIssues)
            .GroupBy(same => same.First().MainHarm, (harm, roots) => FormatSection(harm, roots.SelectMany(all => all)));
        return $"{page.Split(Marker)[0]}{Marker}\n\n{string.Join("\n\n", sections)}\n";
    }

    private static string FormatSection(Harm harm, IEnumerable<KnownIssue> issues) => $"""
        ## Harm: {HarmOrder.Describe(harm)}

        | id | harm | takes | trigger | effect | look at | `repro` runs | seen |
        |---|---|---|---|---|---|---|---|
        {string.Join('\n', issues.Select(FormatRow))}
        """;

    private static string FormatRow(KnownIssue issue)
    {
        string?[] cells =
        [
            $"{issue.Id} <a id=\"{issue.Link.Split('#')[^1]}\"></a>",
            HarmOrder.DescribeHarms(issue),
            HarmOrder.Describe(issue.Needs),
            issue.Trigger,
            issue.Root is null ? issue.Effect : $"{issue.Effect} Root: {issue.Root}.",
            string.Join(", ", issue.Source.Select(place => $"`{place.Split(' ')[0]}`")),
            issue switch
            {
                { ReproducedBy: { } name } => $"`{name}`",
                { Reproduction.ByHand: not null } => "nothing; it prints the steps",
                _ => "nothing",
            },
            issue.Reproduction?.Seen ?? (issue.ReproducedBy is null ? "" : "not tried"),
        ];
        return $"| {string.Join(" | ", cells)} |";
    }
}
