using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>
/// Formats a campaign's final console summary: the first failure in full, the others as far as they fit in 30 lines,
/// and last the next step and the verdict.
/// </summary>
internal static class CampaignConclusion
{
    private const int MaxLines = 30;
    private const int MaxNames = 6;

    /// <summary>A passing pull request leaves room in its 30 lines for those that it printed at its start.</summary>
    private const int MaxPassingLines = 18;

    /// <summary>The problems that are named even if the first one's details have filled the screen.</summary>
    private const int MinTitles = 4;

    /// <summary>The maximum number of lines in each list after the causes.</summary>
    private const int MaxListLines = 3;

    /// <param name="folder">Where its reports are.</param>
    public static string Of(CampaignResult result, string folder)
    {
        var document = new CampaignDocument(result);
        List<string> notes =
        [
            .. Shorten([.. document.Worse.Items.Select(item => $"Worse, {item.Label}: {item.Text}")], MaxListLines),
            .. document.Summaries,
            .. Shorten([.. BaselineChange.Of(result)?.Absent.Select(line => $"   {line}") ?? []], MaxListLines),
            .. Untested(result, document.IsAboutRelease),
            .. document.KnownLine is { } known ? [$"{known}."] : (string[])[],
            .. PromiseReport.FormatLine(result),
        ];
        List<string> end =
        [
            $"Details: {Path.Combine(folder, CampaignPage.Name)} (also summary.txt, junit.xml and verdict.json)",
            $"Tested: {result.Campaign.Tested.Build}. {result.Campaign.Tested.Warning}".TrimEnd(),
            .. Advise(document),
            .. document.Next?.Lines ?? [],
            document.Headline,
        ];

        var isPassingChange = result.Verdict == Verdict.Valid && document.IsAboutChange;
        var (all, max) = (document.Problems, isPassingChange ? MaxPassingLines : MaxLines);

        // If there is too little room, the notes are dropped first, and then the evidence.
        var bare = all.ConvertAll(item => item with { Evidence = [], Notes = [], Symptoms = [], Remedy = null });
        List<string>[] screens = [Lay(all, [.. notes, .. end]), Lay(all, end), Lay(bare, end)];
        var lines = isPassingChange || result.Verdict == Verdict.Invalid
            ? Array.Find(screens, one => one.Count <= max) ?? screens[^1]
            : screens[0];
        return string.Concat(lines.Select(line => $"{line}\n"));

        List<string> Lay(List<ReportItem> problems, List<string> rest) =>
            [.. ListProblems(problems, max - Fit(rest).Count), .. Fit(rest)];
    }

    private static List<string> Fit(IEnumerable<string> lines) =>
    [
        .. lines.Select(line => PrintableText.Of(line.ReplaceLineEndings(" ")))
            .SelectMany(line => MustNotWrap(line) ? [line] : TextLayout.Fit(line)),
    ];

    /// <summary>Checks whether a line holds a command, a path or a line to copy, which must not be wrapped.</summary>
    private static bool MustNotWrap(string line) => line.StartsWith("     ", StringComparison.Ordinal)
        || line.TrimStart().Split(' ')[0] is "replay:" or "list:" or "requests:" or "logs" or "Details:"
        || line.Contains("--allow-skip", StringComparison.Ordinal) || FeatureSurvey.HasLine(line);

    private static IEnumerable<string> Advise(CampaignDocument document)
    {
        if (document is { IsAboutRelease: true, Harms: { Items.IsEmpty: false } harms })
            yield return $"{harms.Title} {harms.Lead}";

        // The line above has the warning that is the reason for the reference node.
        var reason = document.Campaign.Tested.Warning is null ? document.Answer.Reason : "";
        yield return $"{document.Question} {document.Answer.Title}. {reason}".TrimEnd();
    }

    /// <summary>
    /// Formats problems within a line budget. The first always includes details; others of its severity if space
    /// allows. Lesser ones are mostly only counted, since a failure leaves many runs without a result.
    /// </summary>
    private static List<string> ListProblems(List<ReportItem> problems, int room)
    {
        var lines = new List<string>();
        foreach (var (index, item) in problems.Index())
        {
            var (left, details) = (problems.Count - index, Fit(item.ListDetails()));
            if (index >= MinTitles && left > 1 && (lines.Count + 1 + Fit([$"00. {item.Text}"]).Count > room
                || item.Tone < problems[0].Tone))
                return [.. lines, CountRest(problems[index..])];
            var isDetailed = index == 0
                || (item.Tone == problems[0].Tone && lines.Count + details.Count + left <= room);
            var label = item.Label == CampaignProblems.Warning ? "Warning" : "Unknown";
            lines.AddRange(Fit([item.Tone == Tone.Bad ? $"{index + 1}. {item.Text}" : $"{label}: {item.Text}"]));
            lines.AddRange(isDetailed ? details : []);
        }

        return lines;
    }

    private static string CountRest(List<ReportItem> rest)
    {
        var failures = rest.Count(item => item.Tone == Tone.Bad);
        var warnings = rest.Count(item => item.Label == CampaignProblems.Warning);
        var undecided = rest.Count - failures - warnings;
        string?[] parts =
        [
            failures == 0 ? null : $"The report has {TextLayout.Count(failures, "more failure")}.",
            warnings == 0 ? null : $"The report has {TextLayout.Count(warnings, "more warning")}.",
            undecided == 0 ? null : $"{undecided} {(undecided == 1 ? "check has" : "checks have")} no result.",
        ];
        return string.Join(' ', parts.OfType<string>());
    }

    private static IEnumerable<string> Untested(CampaignResult result, bool isAboutRelease)
    {
        // Beside a failure, the gaps of a pull request or nightly decide nothing, and are left to the report.
        var gaps = result.Gaps.RemoveAll(gap => !isAboutRelease && (gap.IsWaived || result.Verdict == Verdict.Invalid));
        (string Title, List<string> Names)[] lists =
        [
            ("Not tested, because the campaign ended first", [.. result.Left.Select(run => run.Id)]),
            ("Not tested", [.. gaps.OrderBy(gap => gap.IsWaived).Select(GapText.Name), .. result.Campaign.Impossible]),
        ];
        foreach (var (title, names) in lists.Where(list => list.Names.Count > 0))
            yield return $"{title}: {string.Join(", ", Shorten(names, MaxNames))}";
        if (!isAboutRelease && result.Verdict == Verdict.Valid && GapText.CountAllowed(result) is { } allowed)
            yield return allowed;
        var similar = gaps.Select(gap => gap.Item).Where(item => FeatureSurvey.HasLine(item.Why));
        foreach (var item in similar.DistinctBy(item => item.Why).Take(Feature.All.Length))
            yield return $"   {item.Name}: {item.Why}";
        if (GapText.Remedy(result.Campaign, gaps) is { } remedy)
            yield return remedy;
    }

    private static List<string> Shorten(List<string> items, int max) =>
        items.Count <= max ? items : [.. items.Take(max - 1), $"... and {items.Count - max + 1} more"];
}
