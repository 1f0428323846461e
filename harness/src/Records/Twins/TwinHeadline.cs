using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>Sums up a comparison in one line.</summary>
internal static class TwinHeadline
{
    private const string NoResult = "the comparison of answers has no result";

    /// <summary>Says what was found, with every reason for a missing result.</summary>
    public static string Describe(TwinReport report) => Describe(report, string.Join("; ", report.ListDoubts()));

    /// <summary>Says what was found, with only the first reason for a missing result.</summary>
    public static string Summarize(TwinReport report) => Describe(report, report.ListDoubts().FirstOrDefault(""));

    /// <summary>Formats the command's final line.</summary>
    public static string Format(TwinReport report) => VerdictLine.Format(
        report.HasOpenChanges ? "CHANGED" : report.Verdict.ToString().ToUpperInvariant(), [Summarize(report)]);

    /// <summary>Returns a clause such as "2 changes need a review".</summary>
    public static string CountReviews(int count) =>
        $"{TextLayout.Count(count, "change")} {(count == 1 ? "needs" : "need")} a review";

    private static string Describe(TwinReport report, string reasons)
    {
        var (found, doubts) = (DescribeDifferences(report, reasons), $"{NoResult}: {reasons}");
        return PrintableText.Of(
            report.Verdict != Verdict.Unknown ? found
            : report.Differences.All(one => one.IsUnconfirmed) ? doubts
            : $"{found}; {doubts}");
    }

    private static string DescribeDifferences(TwinReport report, string reasons)
    {
        var subject = report.Baseline == TwinReport.Clear ? "encryption"
            : report.Candidate == "new" ? "the new build"
            : "the candidate";
        var all = report.ListBugs().Select(bug => bug[0]).Where(one => !one.IsUnconfirmed).ToList();
        var reviews = all.Count(one => report.Label(one) == ReportItem.Review);
        var bugs = all.Count(report.Fails) - reviews;
        var more = (bugs > 1 ? $", and {TextLayout.Count(bugs - 1, "more bug")}" : "")
            + (reviews > 0 ? $"; {CountReviews(reviews)}" : "")
            + (bugs == 0 && all.Count > 1 ? $", and {all.Count - 1} more" : "");
        var fixes = report.Differences.Select(one => one.Fixes).OfType<string>().Distinct(StringComparer.Ordinal);
        return all.FirstOrDefault() switch
        {
            null when report.Protocols is [{ Name: "lives" }] => $"{report.Equal} steps show nothing new",
            null => $"{subject} changes none of {report.Equal} answers",
            _ when bugs == 0 && reviews > 0 => report.Doubts.IsEmpty
                ? $"{CountReviews(reviews)}, and nothing else has failed"
                : $"{CountReviews(reviews)}, and more may be wrong: {reasons}",
            { Returns: { } id } first => $"{id} is back: {first.Title}{more}",
            { IsOfLife: true } first when bugs > 0 => $"{first.Title}{more}",
            { SharedExit: not null } first => $"both sides have a bug: {first.Title}{more}",
            { } first when bugs > 0 => $"{subject} changes answers: {first.Title}{more}",
            { IsOld: true } first => $"{TwinReport.OldBug}: {first.Title}{more}",
            { } first when report.IsOpen(first) =>
                $"{subject} changes answers, which no model shows to be wrong: {first.Title}{more}",
            _ when all.Find(one => one.IsApproved) is { } approved =>
                $"{subject} changes answers as approved: {approved.Title}{more}",
            _ when fixes.Any() => $"{subject} fixes {string.Join(", ", fixes)}, and no other change needs a review",
            { ConfirmedBy: not null } first => $"{subject} corrects answers: {first.Title}{more}",
            var first => $"{subject} is only safer or has new features: {first.Title}{more}",
        };
    }
}
