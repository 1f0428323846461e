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

    public static IEnumerable<string> Lines(RunVerdict verdict)
    {
        var rows = Rows(verdict);
        var width = rows.Max(row => (int?)row[0].Length) ?? 0;
        foreach (var row in rows)
            yield return $"{row[0].PadRight(width)} {row[1],7} {row[2],6}  {row[3]}".TrimEnd();
    }
}
