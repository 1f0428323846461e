using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>Sums up a comparison in one line.</summary>
internal static class TwinHeadline
{
    public static string Describe(TwinReport report)
    {
        var found = DescribeDifferences(report);
        var doubts = $"the comparison of answers has no result: {string.Join("; ", report.ListDoubts())}";
        return PrintableText.Of(
            report.Verdict != Verdict.Unknown ? found
            : report.Differences.All(one => one.IsUnconfirmed) ? doubts
            : $"{found}; {doubts}");
    }

    /// <summary>
    /// Formats the command's final line. It starts with CHANGED if unapproved changes passed only because nothing
    /// showed them to be wrong.
    /// </summary>
    public static string Format(TwinReport report) =>
        report.Verdict == Verdict.Valid && report.Differences.Any(report.IsOpen)
            ? $"CHANGED: {Describe(report)}. With --same-answers, each change fails until it is approved."
            : $"{report.Verdict.ToString().ToUpperInvariant()}: {Describe(report)}.";

    /// <summary>Returns a clause such as "2 changes need a review".</summary>
    public static string CountReviews(int count) =>
        $"{TextLayout.Count(count, "change")} {(count == 1 ? "needs" : "need")} a review";

    private static string DescribeDifferences(TwinReport report)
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
                : $"{CountReviews(reviews)}, and more may be wrong: {string.Join("; ", report.Doubts)}",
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
