using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>The verdict of a campaign as a sentence, with what it rests on.</summary>
internal static class CampaignHeadline
{
    public static string Of(CampaignResult result) => $"{VerdictName.Of(result.Verdict).ToUpperInvariant()}: {Counts(result)}.";

    private static string Counts(CampaignResult result)
    {
        int Count(Verdict verdict) => result.Final.Count(outcome => outcome.Verdict == verdict);
        var parts = new List<string> { Text(Count(Verdict.Valid), "valid") };
        if (Count(Verdict.Invalid) is > 0 and var invalid)
            parts.Insert(0, Text(invalid, "invalid"));
        if (Count(Verdict.Unknown) is > 0 and var unknown)
            parts.Add(Text(unknown, "not decided"));
        if (result.Left.Length is > 0 and var left)
            parts.Add(Text(left, "not reached"));
        var untested = result.Gaps is { Length: > 0 } gaps
            ? $"; {gaps.Length} not tested, {gaps.Count(gap => gap.IsWaived)} of them waived"
            : "";
        return $"of {result.Campaign.Runs.Length} run{(result.Campaign.Runs.Length == 1 ? "" : "s")} {string.Join(", ", parts)}{untested}";
    }

    private static string Text(int count, string what) => string.Create(CultureInfo.InvariantCulture, $"{count} {what}");
}
