using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>The workflow commands that show warnings on GitHub.</summary>
internal static class Annotations
{
    /// <summary>GitHub's limit on warnings shown per step.</summary>
    private const int Max = 10;

    public static bool IsGitHubActions => Environment.GetEnvironmentVariable("GITHUB_ACTIONS") == "true";

    public static IEnumerable<string> Format(ChangeReport change) => change.ListMissedRanges().Take(Max).Select(range =>
        $"::warning file={Escape(range.Point.File)},line={range.Point.Line},endLine={range.LastLine},"
        + "title=Not executed::No test of elastickv-jepsen executed this changed code.");

    public static IEnumerable<string> Format(IEnumerable<CampaignCause> warnings) => warnings.Take(Max).Select(cause =>
        $"::warning title={Escape(cause.Title)}::{EscapeMessage(cause.Evidence)}");

    private static string EscapeMessage(string text) =>
        PrintableText.Of(text.ReplaceLineEndings(" ")).Replace("%", "%25", StringComparison.Ordinal);

    private static string Escape(string property) => EscapeMessage(property)
        .Replace(":", "%3A", StringComparison.Ordinal)
        .Replace(",", "%2C", StringComparison.Ordinal);
}
