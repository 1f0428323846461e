using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>Combines the outcomes of a campaign's runs, which <see cref="OutcomePolicy"/> decides one by one.</summary>
internal static class CampaignPolicy
{
    /// <summary>Lists all reasons why a campaign is not valid. The most severe determines its verdict.</summary>
    public static List<CampaignObjection> Objections(CampaignResult result) =>
        ListOwn(result) is var own && own is [] && result.Find<SkippedStages>() is { Names: var names }
            ? [new(Verdict.Unknown, $"skipped after a failure that no longer counts: {string.Join(", ", names)}")]
            : own;

    /// <summary>
    /// Annotates each run attempt that has violations with the checks that were conclusive in any attempt on the same
    /// kind of cluster.
    /// </summary>
    public static ImmutableArray<CampaignOutcome> AddDecidedElsewhere(Campaign campaign, ImmutableArray<CampaignOutcome> attempts)
    {
        var decided = attempts.Where(attempt => attempt.Judgement is not null)
            .GroupBy(attempt => attempt.Cluster, StringComparer.Ordinal)
            .ToDictionary(same => same.Key, Collect, StringComparer.Ordinal);
        return [.. attempts.Select(one => one.HasViolations ? one with { Elsewhere = decided[one.Cluster] } : one)];

        DecidedChecks Collect(IEnumerable<CampaignOutcome> judged)
        {
            // A workload's own checker has its name.
            var workloads = CampaignShare.Sum(judged).Where(one => one.IsEnough).Select(one => one.Workload).ToList();
            return new(
                [.. workloads, .. judged.SelectMany(one => DecidedChecks.ListCheckers(one.Judgement!, one.Outcome))],
                [.. workloads, .. judged.SelectMany(CampaignGap.Tested)])
            {
                AllowsGaps = !campaign.IsComplete,
            };
        }
    }

    /// <summary>
    /// Selects the attempt that counts for each run: one that found or may have found a new bug, or else the last.
    /// </summary>
    public static ImmutableArray<CampaignOutcome> SelectFinal(ImmutableArray<CampaignOutcome> attempts) =>
    [
        .. from same in attempts.GroupBy(attempt => attempt.Run.Id, StringComparer.Ordinal)
           select same.Where(attempt => attempt.Verdict == Verdict.Invalid).MaxBy(attempt => attempt.Counted)
               ?? same.FirstOrDefault(attempt => attempt.Outcome is { LastingDoubt: not null } or { Reason: OutcomeReason.ComparisonUndecided })
               ?? same.Last(),
    ];

    private static List<CampaignObjection> ListOwn(CampaignResult result) =>
    [
        .. result.Final.Where(outcome => outcome.Counted == Verdict.Invalid)
            .Select(outcome => new CampaignObjection(Verdict.Invalid, $"{outcome.Run.Id} is invalid")),
        .. from stage in result.StageReports
           from check in stage.Checks
           where check.Verdict > Verdict.Valid
           select new CampaignObjection(check.Verdict!.Value, check.Message),
        .. PromiseRow.ListUnmet(result).Select(row => new CampaignObjection(
            row.IsBroken ? Verdict.Invalid : Verdict.Unknown, $"the required promise {row.Promise.Id} is {row.Label}")),
        .. FindMissing(result).Select(reason => new CampaignObjection(Verdict.Unknown, reason)),
    ];

    private static List<string> FindMissing(CampaignResult result)
    {
        var missing = result.Undecided.Select(outcome => $"{outcome.Run.Id} is unknown").ToList();
        missing.AddRange(result.Incomplete.Concat(UntestedFeatures.List(result)));
        // The merge has the runs that a shard for answers or cost lacks.
        var onlyCompares = result is { Campaign: { Runs.IsEmpty: true, Shard.Count: > 1 } }
            && result.StageReports.Exists(stage => !stage.Checks.IsEmpty);
        if (!onlyCompares && result.Final.All(outcome => outcome.Outcome.Reason == OutcomeReason.NotTested))
            missing.Add("no run tested its plan");
        if (result.LacksRuns)
            missing.AddRange(result.Left.Select(run => $"{run.Id} was not run"));
        missing.AddRange(result.Left.Where(run => run.IsOpen)
            .Select(run => $"{run.Id} did not pass in an earlier night, and was not repeated"));
        if (result.Campaign.IsComplete)
        {
            missing.AddRange(result.Campaign.Impossible);
            missing.AddRange(result.Gaps.Where(gap => !gap.IsWaived).Select(gap => $"{gap.Item.Name} was not tested"));
        }

        return missing;
    }
}
