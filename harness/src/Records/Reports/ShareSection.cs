using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the table of how many of each workload's requests were conclusively checked.</summary>
internal static class ShareSection
{
    public const string Title = "Requests checked";

    /// <summary>Returns the header and data rows; empty if the verdict has no request counts.</summary>
    public static List<string[]> Rows(RunVerdict verdict) => verdict.Shares.IsEmpty ? [] :
    [
        ["workload", "sent", "checked", "failed", "excused", "skipped"],
        .. verdict.Shares.Select(row => new[]
        {
            $"{row.Workload} {row.Access}", Format(row.Sent), $"{Format(row.Percent)} %",
            Format(row.Failed), Format(row.Excused), Format(row.Skipped),
        }),
    ];

    public static IEnumerable<string> Lines(RunVerdict verdict)
    {
        var rows = Rows(verdict);
        var width = rows.Max(row => (int?)row[0].Length) ?? 0;
        return rows.Select(row => row[0].PadRight(width) + string.Concat(row.Skip(1).Select(cell => $" {cell,8}")));
    }

    private static string Format(long count) => count.ToString("N0", CultureInfo.InvariantCulture);
}
