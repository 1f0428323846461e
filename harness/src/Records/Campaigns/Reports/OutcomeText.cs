using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Why a run has the verdict that it has, in one line.</summary>
public static class OutcomeText
{
    /// <summary>Empty for a valid run.</summary>
    public static string Reason(CampaignOutcome outcome)
    {
        if (outcome.Counted is not { } judgement)
            return $"the suite failed: {ShortText.Of(outcome.Entry.Error ?? "")}";
        if (outcome.Comparison is { } comparison)
        {
            var causes = comparison.Causes.Where(cause => cause.Verdict == comparison.Verdict);
            return string.Join(
                "; ", causes.Select(cause => $"{cause}").Prepend(comparison.Reason).Select(ShortText.Of));
        }

        if (judgement.Verdict == Verdict.Valid)
            return "";
        if (judgement.Verdict == Verdict.Invalid && !judgement.Causes.IsEmpty)
            return string.Join("; ", judgement.Causes.Select(cause => ShortText.Of(cause.What)).Distinct(StringComparer.Ordinal));
        var worst = judgement.Results.First(result => result.Verdict == judgement.Verdict);
        return $"{worst.Checker}: {ShortText.Of(worst.Findings.FirstOrDefault()?.Message ?? "no reason given")}";
    }

    internal static string Describe(CampaignOutcome outcome) => $"{outcome.Run.Id}: {Reason(outcome)}";

    /// <summary>Where a run is, in any copy of its store.</summary>
    internal static string Place(CampaignOutcome outcome) =>
        (outcome.Entry.Folder is { } folder ? new RunFolder(folder).Label : "not stored")
        + (outcome.Shard is { } shard ? $" in shard {shard}" : "");

    internal static string PortableReplay(CampaignOutcome outcome) =>
        PortableCommand.Format(outcome.Run.Command, Environment.CurrentDirectory);

    /// <summary>One line for each cause that was compared with a base build and has at least this verdict.</summary>
    internal static IEnumerable<string> Comparisons(CampaignResult result, Verdict least) =>
        from outcome in result.Final
        from cause in outcome.Comparison?.Causes ?? []
        where cause.Verdict >= least
        orderby cause.Status
        select $"{outcome.Run.Id}: {cause}";

    /// <summary>One line for each run that was attempted more than once.</summary>
    internal static IEnumerable<string> Repeats(CampaignResult result) => result.Outcomes
        .GroupBy(outcome => outcome.Run.Id, StringComparer.Ordinal)
        .Where(attempts => attempts.Count() > 1)
        .Select(attempts => $"{attempts.Key}: {string.Join(", then ", attempts.Select(attempt => VerdictName.Of(attempt.Verdict)))}");
}
