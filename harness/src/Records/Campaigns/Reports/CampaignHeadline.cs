using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>The verdict of a campaign as a sentence, with what it rests on.</summary>
internal static class CampaignHeadline
{
    public static string Of(CampaignResult result)
    {
        var parts = new List<string> { Runs(result) };
        if (Causes(result) is { } causes)
            parts.Insert(0, causes);
        if (result.Cost is { } cost)
            parts.Add(cost.FormatBriefly());
        if (result.Gaps is { IsEmpty: false } gaps)
            parts.Add($"{Plural(gaps.Length, "item")} not tested ({gaps.Count(gap => gap.IsWaived)} waived)");
        if (result.Incomplete is [var first, ..])
            parts.Add(result.Incomplete.Length == 1 ? first : $"{result.Incomplete.Length} shards are missing or unfinished");
        return $"{VerdictName.Of(result.Verdict).ToUpperInvariant()}: {string.Join("; ", parts)}.";
    }

    public static string Plural(int count, string noun) => $"{count} {noun}{(count == 1 ? "" : "s")}";

    private static string? Causes(CampaignResult result)
    {
        var causes = CampaignCause.Of(result);
        var outcomes = result.Final.Select(run => run.Outcome.Reason).ToList();
        if (outcomes.Contains(OutcomeReason.WorseThanBase))
            return "worse than the base build";
        if (causes.Any(cause => cause.Compared is not null) && result.Verdict != Verdict.Invalid)
            return result.Verdict == Verdict.Valid ? "no worse than the base build" : null;
        if (causes.Count(cause => !cause.IsKnown) is > 0 and var count)
            return result.Verdict == Verdict.Invalid ? Plural(count, "new cause") : null;
        if (causes.IsEmpty || outcomes.Contains(OutcomeReason.NewCause))
            return null;
        return outcomes.Contains(OutcomeReason.KnownNotAccepted)
            ? "only known issues, which --accept-known would accept"
            : "only known issues";
    }

    private static string Runs(CampaignResult result)
    {
        (int Count, string Status)[] counts =
        [
            (Count(Verdict.Invalid), "invalid"),
            (Count(Verdict.Valid), "valid"),
            (result.Undecided.Count(), "undecided"),
            (Count(Verdict.Unknown) - result.Undecided.Count(), "not tested"),
            (result.Left.Length, "not run"),
        ];
        var listed = string.Join(", ", counts.Where(item => item.Count > 0).Select(item => $"{item.Count} {item.Status}"));
        return listed.Length == 0 ? "no runs" : $"{Plural(result.Campaign.Runs.Length, "run")} ({listed})";

        int Count(Verdict verdict) => result.Final.Count(outcome => outcome.Verdict == verdict);
    }
}
