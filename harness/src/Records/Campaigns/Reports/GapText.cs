using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

internal static class GapText
{
    public static string Describe(CampaignGap gap) =>
        $"{gap.Item.Name}: {Explain(gap)}: {ShortText.Of(gap.Item.Why)}";

    /// <summary>
    /// Returns advice with the <c>--allow-skip</c> option that waives a complete campaign's remaining gaps, or null if
    /// there are none.
    /// </summary>
    public static string? Remedy(Campaign campaign, IEnumerable<CampaignGap> gaps)
    {
        var open = gaps.Where(gap => !gap.IsWaived).Select(gap => gap.Item.Name).ToList();
        if (!campaign.IsComplete || open.Count == 0)
            return null;
        var names = ShellWords.Quote(string.Join(',', open.Distinct(StringComparer.Ordinal)));
        return "This campaign cannot be valid while these are untested. To accept that, add them to "
            + $"\"allow-skip\" in the project file, or add --allow-skip {names}";
    }

    /// <summary>Returns advice on completing required runs, or null if none applies.</summary>
    internal static string? MissingRuns(CampaignResult result) =>
        result is { LacksRuns: true, IsFailure: false, Verdict: not Verdict.Invalid }
            ? "This campaign cannot be valid without all its runs. Run it again to resume, or give a larger --budget."
            : null;

    /// <summary>Counts what a campaign has left out and may leave out; null for nothing.</summary>
    internal static string? CountAllowed(CampaignResult result)
    {
        var runs = result.Campaign.Skipped.Select(run => run.Reason).Where(why => why.Reason == UntestedReason.LeftOut);
        var gaps = result.Gaps.Where(gap => gap.IsWaived).Select(gap => gap.Item).Except(runs).ToList();
        var avoided = gaps.Count(item => item.Reason is UntestedReason.Avoided or UntestedReason.Quarantined);
        (int Count, string Noun, string Why)[] counts =
        [
            (result.LeftForTime, "run", "for lack of idle time"),
            (avoided, "item", "to avoid known bugs"),
            (gaps.Count - avoided, "item", "on purpose"),
        ];
        var texts = counts.Where(one => one.Count > 0)
            .Select(one => $"{TextLayout.Count(one.Count, one.Noun)} {one.Why}");
        return texts.Any() ? $"Left out: {string.Join(", ", texts)}. The report names them." : null;
    }

    internal static string Name(CampaignGap gap) =>
        $"{gap.Item.Name} ({Explain(gap)})";

    internal static IEnumerable<string> Lines(CampaignResult result)
    {
        var gaps = result.Gaps;
        return [.. gaps.Select(Describe), .. Remedy(result.Campaign, gaps) is { } remedy ? (string[])[remedy] : []];
    }

    private static string Explain(CampaignGap gap) =>
        UntestedSection.Word(gap.Item.Reason)
        + (gap.IsWaived && gap.Item.Reason is not (UntestedReason.Avoided or UntestedReason.LeftOut)
            ? ", which is allowed"
            : "");

    /// <summary>
    /// Returns the reason's label in JUnit case names. Keep it stable, since CI servers track history by name.
    /// </summary>
    internal static string Reason(UntestedReason reason) => reason switch
    {
        UntestedReason.NotReached => "not reached",
        UntestedReason.Unsupported => "unsupported",
        UntestedReason.Unavailable => "unavailable here",
        UntestedReason.Avoided => "avoided",
        UntestedReason.Quarantined => "quarantined",
        UntestedReason.LeftOut => "left out",
        UntestedReason.UnknownFormat => "unknown format",
        _ => "not applicable",
    };
}
