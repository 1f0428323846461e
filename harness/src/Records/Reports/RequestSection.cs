using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the table of reasons why requests failed or took over a second.</summary>
internal static class RequestSection
{
    public const string Title = "Failed and slow requests";

    private const int ErrorWidth = 70;

    /// <summary>The heading and the rows; nothing if every request succeeded in time.</summary>
    public static List<string[]> Rows(RunVerdict verdict) => verdict.Requests.IsEmpty ? [] :
    [
        ["reason", "failed", "slow", "usual error"],
        .. verdict.Requests.Select(row => new[]
        {
            $"{row.Reason.Replace('-', ' ')}: {row.Detail}",
            row.Failed.ToString("N0", CultureInfo.InvariantCulture),
            row.Slow.ToString("N0", CultureInfo.InvariantCulture),
            row.Error is { Length: > ErrorWidth } error ? $"…{error[^ErrorWidth..]}" : row.Error ?? "",
        }),
    ];

    /// <summary>
    /// Lists unrecognized errors that were tolerated only because they occurred near a fault, most frequent first.
    /// </summary>
    public static IEnumerable<string> ListUnlisted(IEnumerable<RequestCount> rows) =>
        from row in rows
        where row.Reason == RequestCount.UnlistedError
        group row.Failed by row.Error into same
        orderby same.Sum() descending
        select $"{TextLayout.Count(same.Sum(), "request")} near a fault got \"{same.Key}\"";

    public static IEnumerable<string> Lines(RunVerdict verdict)
    {
        var rows = Rows(verdict);
        var width = rows.Max(row => (int?)row[0].Length) ?? 0;
        foreach (var row in rows)
            yield return $"{row[0].PadRight(width)} {row[1],7} {row[2],6}  {row[3]}".TrimEnd();
        if (verdict.Requests.Any(row => row is
            { Reason: RequestCount.Unexplained or RequestCount.UnlistedError, Failed: > 0 }))
            yield return "If a lawful error was only reworded, list it as a \"lawful-error\" in your known issues.";
    }
}
