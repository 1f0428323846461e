using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>
/// Formats a campaign's final console summary: at most 25 lines before wrapping, ending with the advice and verdict.
/// </summary>
public static class CampaignConclusion
{
    private const int MaxLines = 25;
    private const int MaxNames = 6;

    /// <summary>The maximum number of lines in each list after the causes.</summary>
    private const int MaxListLines = 3;

    /// <param name="folder">Where its reports are.</param>
    public static string Of(CampaignResult result, string folder)
    {
        var causes = CampaignCause.Of(result).ToLookup(cause => cause.IsKnown && result.Campaign.AcceptsKnown);
        var known = causes[true]
            .Select(cause => IssueReference.Parse(cause.Cause.Known!, result.Campaign.KnownIssues))
            .Distinct()
            .ToList();
        List<string> rest =
        [
            .. DescribeFixed(FixedBugs.List(result)),
            .. Shorten(
                [.. OutcomeText.Comparisons(result, Verdict.Invalid).Select(line => $"Regression: {line}")],
                MaxListLines),
            .. Changes(result),
            .. Shorten([.. result.Undecided.Select(outcome => $"Unknown: {OutcomeText.Describe(outcome)}")], MaxListLines),
            .. result.Undecided.SelectMany(run => UnknownReason.FindAll(run.Outcome)).Take(1)
                .Select(reason => $"Next: {reason.Next}"),
            .. result.Cost?.Status == BudgetStatus.Exceeded
                ? (string[])["To allow this cost, raise its budget with --cost-budget MEASURE=PERCENT."]
                : [],
            .. Untested(result),
            .. KnownIssues(known),
            .. PromiseReport.FormatLine(result),
            $"Details: {Path.Combine(folder, CampaignPage.Name)} (also summary.txt, junit.xml and verdict.json)",
            $"Tested: {result.Campaign.Tested.Build}. {result.Campaign.Tested.Warning}".TrimEnd(),
            .. Advise(new CampaignDocument(result)),
            CampaignHeadline.Of(result),
        ];
        var lines = Causes([.. causes[false]], MaxLines - rest.Count).Concat(rest);
        return string.Concat(lines.Select(line => PrintableText.Of(line.ReplaceLineEndings(" ")))
            .SelectMany(line => IsCopied(line) ? [line] : TextLayout.Fit(line))
            .Select(line => $"{line}\n"));
    }

    /// <summary>Checks whether a line holds a command or path, which must not be wrapped.</summary>
    private static bool IsCopied(string line) => line.TrimStart().Split(' ')[0] is "replay:" or "Details:"
        || line.Contains("--allow-skip", StringComparison.Ordinal);

    private static IEnumerable<string> DescribeFixed(List<FixedBug> bugs)
    {
        if (bugs is [{ Fails: true } worst, ..])
            return worst.ListLines(isWhole: false);
        var untested = bugs.Where(bug => bug.Verdict is null).Select(bug => bug.Id).ToList();
        var rest = untested.Count == 0 ? "" : $"; not tested: {string.Join(", ", Shorten(untested, MaxNames))}";
        return bugs.Count == 0 ? [] : [$"Fixed bugs: {bugs.Count - untested.Count} tested, and none is back{rest}"];
    }

    private static IEnumerable<string> Advise(CampaignDocument document)
    {
        if (document.Harms is { Items.IsEmpty: false } harms)
            yield return $"{harms.Title} {harms.Lead}";

        // The line above has the warning that is the reason for the reference node.
        var (advice, hasWarned) = (document.Advice, document.Campaign.Tested.Warning is not null);
        yield return hasWarned ? $"{advice.Title}." : $"{advice.Title}. {advice.Reason}";
    }

    /// <summary>
    /// Formats causes within a line budget. The first ones include their evidence and replay command.
    /// </summary>
    private static List<string> Causes(List<CampaignCause> causes, int room)
    {
        const int AlwaysDetailed = 2;
        var detailed = Math.Max((room - causes.Count) / 2, AlwaysDetailed);
        var lines = new List<string>();
        foreach (var (index, cause) in causes.Index())
        {
            string[] details = index < detailed ? [$"   {cause.Evidence}", $"   replay: {cause.Quickest.Run.Command}"] : [];
            if (lines.Count + 1 + details.Length + (index + 1 < causes.Count ? 1 : 0) > room)
                return [.. lines, $"... and {CampaignHeadline.Plural(causes.Count - index, "more cause")}"];
            lines.AddRange([$"{index + 1}. {cause.Title}", .. details]);
        }

        return lines;
    }

    /// <summary>Formats the known issues, with links only if there are few.</summary>
    private static IEnumerable<string> KnownIssues(List<IssueReference> issues) => issues.Count <= MaxListLines
        ? issues.Select(issue => $"Known issue: {issue.Id} {issue.Link}".TrimEnd())
        : TextLayout.Wrap("Known issues: ", string.Join(", ", issues.Select(issue => issue.Id)), 2);

    private static List<string> Changes(CampaignResult result) => BaselineChange.Of(result) is { } change
        ? [$"Since the baseline: {change.Counts}", .. Shorten([.. change.Absent.Select(line => $"   {line}")], MaxListLines)]
        : [];

    private static IEnumerable<string> Untested(CampaignResult result)
    {
        var gaps = result.Gaps;
        (string Title, List<string> Names)[] lists =
        [
            ("Known issues that did not reproduce and may be fixed", [.. result.Mended.Select(issue => issue.Id)]),
            ("Incomplete", [.. result.Incomplete]),
            ("Not tested, because the campaign ended first", [.. result.Left.Select(run => run.Id)]),
            ("Not tested", [.. gaps.OrderBy(gap => gap.IsWaived).Select(GapText.Name), .. result.Campaign.Impossible]),
        ];
        foreach (var (title, names) in lists.Where(list => list.Names.Count > 0))
            yield return $"{title}: {string.Join(", ", Shorten(names, MaxNames))}";
        if (GapText.Remedy(result.Campaign, gaps) is { } remedy)
            yield return remedy;
        if (GapText.MissingRuns(result) is { } missing)
            yield return missing;
    }

    private static List<string> Shorten(List<string> items, int max) =>
        items.Count <= max ? items : [.. items.Take(max - 1), $"... and {items.Count - max + 1} more"];
}
