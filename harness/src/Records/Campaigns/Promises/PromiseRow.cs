using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>One row of a campaign's table of promises. It follows from the runs' verdicts alone.</summary>
/// <param name="Promise">The promise.</param>
/// <param name="Status">What became of it.</param>
/// <param name="Why">The causes, known issues or missing evidence; null if it was kept.</param>
/// <param name="Runs">The runs that break it, or else those with evidence, the one with the most first.</param>
/// <param name="Counts">The sum of each counter over all runs.</param>
internal sealed record PromiseRow(
    Promise Promise,
    PromiseStatus Status,
    string? Why,
    ImmutableArray<CampaignOutcome> Runs,
    ImmutableArray<(string What, long Count)> Counts)
{
    public static ImmutableArray<PromiseRow> ListAll(CampaignResult result) =>
        [.. PromiseCatalogue.All.Select(promise => Create(promise, result)).OrderBy(row => row.Status)];

    private static PromiseRow Create(Promise promise, CampaignResult result)
    {
        if (promise == CostPromises.Overhead)
            return CostPromises.CreateOverheadRow(result.Cost);
        var runs = result.Outcomes.Where(run => run.Judgement is not null && promise.AppliesTo(run.Run.Plan)).ToList();
        var provoked = runs.FindAll(run =>
            promise.After is null || CampaignGap.Tested(run).Contains(promise.After, StringComparer.Ordinal));
        var evidence = promise.AllEvidence.ToList();
        var row = new PromiseRow(
            promise,
            PromiseStatus.Kept,
            Why: null,
            [.. provoked.Where(run => Total(run) > 0).OrderByDescending(Total)],
            [.. evidence.Select(counter => (counter.Label, provoked.Sum(run => Count(run, counter))))]);
        return row.FindBreaks(runs, PromiseStatus.Broken)
            ?? row.FindBreaks(runs, PromiseStatus.Known)
            ?? (row.Counts.All(counter => counter.Count > 0) ? row : row.ExplainGap(result));

        long Total(CampaignOutcome run) => evidence.Sum(counter => Count(run, counter));
    }

    /// <summary>An inconclusive checker has not checked what it counted.</summary>
    private static long Count(CampaignOutcome run, PromiseEvidence counter) => run.Judgement!.Results
        .Where(result => result.Checker == counter.Checker && result.Verdict != Verdict.Unknown)
        .Sum(result => result.Looked.GetValueOrDefault(counter.Counter));

    private PromiseRow? FindBreaks(List<CampaignOutcome> runs, PromiseStatus status)
    {
        var breaks = (
            from run in runs
            from cause in run.Judgement!.Causes
            let isKnown = cause is { Known: not null, NotAccepted.IsEmpty: true }
            where isKnown == (status == PromiseStatus.Known) && Promise.IsBrokenBy(cause)
            let issue = run.KnownIssues.FirstOrDefault(issue => $"{issue}" == cause.Known)?.Id ?? cause.Known
            select (Run: run, Why: isKnown ? issue : cause.First.Message)).ToList();
        var reasons = breaks.Select(one => one.Why).Distinct(StringComparer.Ordinal);
        return breaks.Count == 0 ? null : this with
        {
            Status = status,
            Why = status == PromiseStatus.Known ? string.Join(", ", reasons) : reasons.First(),
            Runs = [.. breaks.Select(one => one.Run).DistinctBy(run => run.Entry)],
        };
    }

    private PromiseRow ExplainGap(CampaignResult result)
    {
        var gaps = result.Campaign.Skipped.Select(skipped => skipped.Reason)
            .Concat(result.Campaign.Unsupported)
            .Concat(result.Outcomes.SelectMany(run => run.Judgement?.NotTested ?? []))
            .Where(Promise.IsMeantBy)
            .ToList();
        if (gaps.Find(gap => gap.Reason is UntestedReason.Unsupported or UntestedReason.NotApplicable) is { } lack)
            return this with { Status = PromiseStatus.Unsupported, Why = lack.Why };
        var missing = string.Join("; ", Counts.Where(counter => counter.Count == 0).Select(counter => counter.What));
        var why = gaps.FirstOrDefault()?.Why ?? (Runs.IsEmpty ? "no run provoked it" : $"missing: {missing}");
        return this with { Status = PromiseStatus.NotTested, Why = why };
    }
}
