using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>What stands behind the violations of one or more runs.</summary>
/// <param name="Cause">As the quickest of these runs shows it.</param>
/// <param name="Quickest">That run: who repeats it sees the cause soonest.</param>
/// <param name="Runs">How many runs show it.</param>
internal sealed record CampaignCause(Cause Cause, CampaignOutcome Quickest, int Runs)
{
    /// <summary>What nobody knows yet comes first, then what most runs show.</summary>
    public static ImmutableArray<CampaignCause> Of(CampaignResult result) =>
    [
        .. from outcome in result.Final
           where outcome.Judgement?.Verdict == Verdict.Invalid
           from cause in outcome.Judgement!.Causes
           group (Cause: cause, Outcome: outcome) by (Bug: cause.Known ?? cause.Signature ?? cause.Mechanism, cause.Known) into shown
           let quickest = shown.MinBy(entry => entry.Outcome.Entry.Seconds)
           let runs = shown.Select(entry => entry.Outcome.Run.Id).Distinct(StringComparer.Ordinal).Count()
           orderby shown.Key.Known is not null, runs descending
           select new CampaignCause(quickest.Cause, quickest.Outcome, runs),
    ];

    /// <summary>One line.</summary>
    public string Title => $"{Cause.What}{(Runs == 1 ? "" : $", in {Runs} runs")}{(Cause.Known is { } issue ? $"; known: {issue}" : "")}";

    /// <summary>Its first evidence, and what preceded it.</summary>
    public string Evidence => $"{(Cause.After is { } after ? $"after {after}: " : "")}{ShortText.Of(Cause.First.Message)}";
}
