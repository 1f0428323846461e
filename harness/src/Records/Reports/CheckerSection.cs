using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats each checker's verdict and counters for the summary.</summary>
internal static class CheckerSection
{
    /// <summary>The number of counters above which zero values are omitted.</summary>
    private const int MostCounts = 12;

    public static IEnumerable<string> Lines(RunVerdict verdict) => verdict.Results.Select(result =>
        $"{VerdictName.Of(result.Verdict),-8} {result.Checker,-13} {string.Join(", ", Counts(result).Select(looked => $"{looked.Key} {looked.Value}"))}");

    private static IEnumerable<KeyValuePair<string, long>> Counts(CheckResult result) =>
        result.Looked.Where(looked => looked.Value != 0 || result.Looked.Count <= MostCounts);
}
