using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Formats a campaign's verdict and its reasons as one short line.</summary>
internal static class CampaignHeadline
{
    /// <summary>Builds the headline, with the most severe reasons first, as far as they fit.</summary>
    public static string Of(CampaignResult result)
    {
        var (verdict, gaps) = (result.Verdict, result.Gaps);
        var open = gaps.Where(gap => result.Campaign.IsComplete && !gap.IsWaived).Select(gap => gap.Item.Name).ToList();
        var untested = gaps.Count(gap => !gap.IsWaived || result.Campaign.IsComplete);
        var unmet = PromiseRow.ListUnmet(result).ToLookup(row => row.IsBroken, row => row.Promise.Id);
        var ofCauses = result.Final.Any(run => run.Counted == Verdict.Invalid) ? Verdict.Invalid : Verdict.Valid;
        var lastGood = result.Find<LastGoodResult>()?.Build;
        var ofRuns = result.Undecided.Any() || result.LacksRuns ? Verdict.Unknown : Verdict.Valid;
        var stages = result.StageReports
            .ToLookup(one => one.Verdict != Verdict.Valid, one => (one.Verdict, one.Clause));
        (Verdict Weight, string? Text)[] parts =
        [
            .. stages[true],
            .. CountSorted(result),
            (ofCauses, Causes(result)),
            (Verdict.Invalid, List("required but broken", [.. unmet[true]])),
            (Verdict.Unknown, result.Incomplete.Length > 1
                ? $"{result.Incomplete.Length} shards are missing or unfinished"
                : result.Incomplete.FirstOrDefault()),
            (Verdict.Unknown, List("not tested", open)),
            (Verdict.Unknown, UntestedFeatures.List(result) is [] ? null : "a feature never succeeded"),
            (Verdict.Unknown, List("required but not shown to be kept", [.. unmet[false]])),
            (ofRuns, Runs(result) + (result.Campaign.Tested.IsReference ? " on the reference node" : "")),
            (Verdict.Valid, result.LeftForTime is > 0 and var left ? $"{left} more left out for lack of time" : null),
            (Verdict.Valid, untested > open.Count ? $"{Plural(untested - open.Count, "item")} not tested" : null),
            .. stages[false],
        ];
        var texts = parts.OrderByDescending(part => part.Weight).Select(part => part.Text).OfType<string>();
        var heading = verdict == Verdict.Valid && lastGood is not null
            ? $"NO REGRESSION SHOWN since {ShortText.Of(lastGood)}"
            : VerdictName.Of(verdict).ToUpperInvariant();
        return VerdictLine.Format(heading, texts);
    }

    public static string Plural(int count, string noun) => $"{count} {noun}{(count == 1 ? "" : "s")}";

    public static string? List(string title, List<string> names)
    {
        const int Named = 3;
        var rest = names.Count > Named ? $" and {names.Count - Named} more" : "";
        return names.Count == 0 ? null : $"{title}: {string.Join(", ", names.Take(Named))}{rest}";
    }

    private static IEnumerable<(Verdict, string?)> CountSorted(CampaignResult result) =>
        from cause in result.SortedCauses?.Values.AsEnumerable() ?? []
        group cause by cause.Class into same
        let lastGood = ShortText.Of(same.First().LastGood)
        orderby same.Key
        select (same.First().Verdict, (string?)(same.Key switch
        {
            CauseClass.Grave => $"{Plural(same.Count(), "new finding")} of exposed, lost or inconsistent data",
            CauseClass.Regression => $"{Plural(same.Count(), "regression")} since {lastGood}",
            CauseClass.OldBug => $"{Plural(same.Count(), "old bug")}, newly seen",
            CauseClass.SeenOnce => $"{Plural(same.Count(), "wrong answer")} seen once",
            _ => $"{Plural(same.Count(), "finding")} that may be old or new",
        }));

    private static string? Causes(CampaignResult result)
    {
        var causes = CampaignCause.Of(result);
        if (causes.Any(cause => cause.Sorted is not null))
            return null;
        var outcomes = result.Final.Select(run => run.Outcome.Reason).ToList();
        if (outcomes.Contains(OutcomeReason.WorseThanBase))
            return "worse than the base build";
        if (causes.Any(cause => cause.Compared is not null) && result.Verdict != Verdict.Invalid)
            return result.Verdict == Verdict.Valid ? "no worse than the base build" : null;
        if (causes.RemoveAll(cause => cause is not { IsKnown: false, IsWarning: false, Cause.Unfixed.IsEmpty: true })
            is [_, ..] fresh)
        {
            var count = CampaignProblems.CountBugs(
                result, fresh.Where(cause => cause.Compared is null or { Verdict: Verdict.Invalid }));
            return result.Verdict == Verdict.Invalid && count > 0 ? Plural(count, "new finding") : null;
        }

        if (causes.IsEmpty || causes.Any(cause => cause.IsWarning) || outcomes.Contains(OutcomeReason.NewCause)
            || result.StageReports.Exists(stage => stage.Verdict == Verdict.Invalid))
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
            (result.Undecided.Count(), "unknown"),
            (Count(Verdict.Unknown) - result.Undecided.Count() + result.Left.Length, "not tested"),
        ];
        var listed = string.Join(", ", counts.Where(item => item.Count > 0).Select(item => $"{item.Count} {item.Status}"));
        return listed.Length == 0 ? "no runs" : $"{Plural(result.Campaign.Runs.Length, "run")} ({listed})";

        int Count(Verdict verdict) => result.Final.Count(outcome => outcome.Verdict == verdict);
    }
}
