using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>A campaign's result for one design guarantee, derived from the verdicts and known issues.</summary>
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
    /// <summary>The ids of the confirmed issues that violate the guarantee, whether or not they occurred.</summary>
    public ImmutableArray<string> Issues { get; init; } = [];

    /// <summary>
    /// The number of runs that exercised the guarantee but do not count, because a workaround or exclusion could have
    /// masked a violation.
    /// </summary>
    public int Discounted { get; init; }

    /// <summary>Whether the guarantee's measurement was inconclusive.</summary>
    public bool IsUnresolved { get; init; }

    public bool IsKept => Status is PromiseStatus.Kept or PromiseStatus.Limited;

    public bool IsBroken => Status is PromiseStatus.Broken or PromiseStatus.Known;

    public string Label => IsUnresolved && !IsBroken ? "unknown" : Describe(Status);

    public static string Describe(PromiseStatus status) => status switch
    {
        PromiseStatus.Broken => "broken",
        PromiseStatus.Known => "known to be broken",
        PromiseStatus.Unsupported => "not tested (not in this build)",
        PromiseStatus.Limited => "kept with a limit",
        PromiseStatus.Kept => "kept",
        _ => "not tested",
    };

    /// <summary>The rows of the promises that the campaign requires, but that are not kept.</summary>
    public static ImmutableArray<PromiseRow> ListUnmet(CampaignResult result) =>
        result.Campaign.RequiredPromises is { IsEmpty: false } required
            ? ListAll(result).RemoveAll(row => row.IsKept || !required.Contains(row.Promise.Id))
            : [];

    public static ImmutableArray<PromiseRow> ListAll(CampaignResult result) => result.Derive(() => CreateAll(result));

    private static ImmutableArray<PromiseRow> CreateAll(CampaignResult result) =>
        [.. PromiseCatalogue.All.Select(promise => Create(promise, result)).OrderBy(row => row.Status)];

    private static PromiseRow Create(Promise promise, CampaignResult result)
    {
        var runs = result.Outcomes.Where(run => run.Judgement is not null && promise.AppliesTo(run.Run.Plan)).ToList();
        var row = promise == CostPromises.Overhead ? CostPromises.CreateOverheadRow(result.Find<CostResult>()?.Cost)
            : promise == AnswerPromise.Unchanged ? AnswerPromise.CreateRow(result.Find<AnswersResult>()?.Twins)
            : WeighEvidence(promise, runs, result);
        return row.AddBreaks(runs, result.Campaign.Confirmed);
    }

    private static PromiseRow WeighEvidence(Promise promise, List<CampaignOutcome> runs, CampaignResult result)
    {
        var evidence = promise.AllEvidence.ToList();
        var provoked = runs.FindAll(run => Total(run) > 0
            && (promise.After is null || CampaignGap.Tested(run).Contains(promise.After, StringComparer.Ordinal)));
        var counted = provoked.FindAll(run => !ListMaskingFactors(promise, run).Any());
        var row = new PromiseRow(
            promise,
            promise.Limit is null ? PromiseStatus.Kept : PromiseStatus.Limited,
            Why: null,
            [.. counted.OrderByDescending(Total).DistinctBy(run => run.Run.Id, StringComparer.Ordinal)],
            [.. evidence.Select(counter => (counter.Label, counted.Sum(run => Count(run, counter))))])
        {
            Discounted = provoked.Count - counted.Count,
        };
        if (row.Counts.All(counter => counter.Count > 0))
            return row;
        if (!evidence.TrueForAll(counter => provoked.Exists(run => Count(run, counter) > 0)))
            return row.ExplainGap(result);
        var help = provoked.SelectMany(run => ListMaskingFactors(promise, run)).Distinct(StringComparer.Ordinal);
        return row with { Status = PromiseStatus.NotTested, Why = $"it was tested only {string.Join("; ", help)}" };

        // Every run searches for values, even one in which nothing is encrypted.
        long Total(CampaignOutcome run) =>
            evidence.Where(counter => counter != CommonEvidence.Values).Sum(counter => Count(run, counter));
    }

    /// <summary>Lists a run's workarounds, exclusions and repairs that could have masked a violation.</summary>
    private static IEnumerable<string> ListMaskingFactors(Promise promise, CampaignOutcome run)
    {
        foreach (var used in run.Judgement!.Workarounds)
        {
            if (MaskedPromises.List(used.Name).Contains(promise.Id))
                yield return $"with the workaround {used.Name} for {used.Issue}";
        }

        foreach (var item in run.NotTested)
        {
            if (item.Reason is UntestedReason.Avoided or UntestedReason.Unsupported && promise.DependsOn(item))
                yield return $"with {item.Name} restricted: {item.Why}";
            if (item.Reason == UntestedReason.Quarantined && promise.AllEvidence.Any(one => one.Checker == item.Name))
                yield return $"with the checker {item.Name} hidden by a known bug";
        }

        if (promise.IsHelpedByRepair && Count(run, CommonEvidence.TamperedStarts) > 0)
            yield return "on nodes that the suite had repaired";
    }

    /// <summary>Returns a counter's value in a run, ignoring inconclusive checkers.</summary>
    private static long Count(CampaignOutcome run, PromiseEvidence counter) => run.Judgement!.Results
        .Where(result => result.Checker == counter.Checker && result.Verdict != Verdict.Unknown)
        .Sum(result => result.Looked.GetValueOrDefault(counter.Counter));

    private PromiseRow AddBreaks(List<CampaignOutcome> runs, ImmutableArray<KnownIssue> listed)
    {
        var shown = runs
            .SelectMany(run => run.Judgement!.Causes.Where(Promise.IsBrokenBy), (run, cause) => (run, cause))
            .ToLookup(one => CauseIdentity.IsCovered(one.cause));
        var issues = listed.Where(Promise.IsBrokenBy).Select(issue => issue.Id)
            .Union(shown[true].Select(one => IssueReference.Parse(one.cause.Known!, listed).Id), StringComparer.Ordinal)
            .ToImmutableArray();
        var isNew = shown.Contains(false);
        return Status == PromiseStatus.Broken || (!isNew && issues.IsEmpty) ? this : this with
        {
            Status = isNew ? PromiseStatus.Broken : PromiseStatus.Known,
            Why = isNew ? shown[false].First().cause.First.Message : string.Join(", ", issues),
            Runs = [.. shown[!isNew].Select(one => one.run).DistinctBy(run => run.Run.Id, StringComparer.Ordinal)],
            Issues = issues,
        };
    }

    private PromiseRow ExplainGap(CampaignResult result)
    {
        var gaps = result.Campaign.Skipped.Select(skipped => skipped.Reason)
            .Concat(result.Campaign.Unsupported)
            .Concat(result.Outcomes.SelectMany(run => run.Judgement?.NotTested ?? []))
            .Where(Promise.DependsOn)
            .ToList();
        if (gaps.Find(gap => gap.Reason is UntestedReason.Unsupported or UntestedReason.NotApplicable) is { } lack)
            return this with { Status = PromiseStatus.Unsupported, Why = lack.Why };
        var missing = string.Join("; ", Counts.Where(counter => counter.Count == 0).Select(counter => counter.What));
        var why = gaps.FirstOrDefault()?.Why ?? (Runs.IsEmpty ? "no run provoked it" : $"missing: {missing}");
        return this with { Status = PromiseStatus.NotTested, Why = why };
    }
}
