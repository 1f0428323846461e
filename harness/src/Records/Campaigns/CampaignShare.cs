using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// How many of a workload's operations were conclusively checked, summed over a campaign's runs on one kind of cluster.
/// </summary>
/// <param name="Cluster">See <see cref="CampaignOutcome.Cluster"/>.</param>
/// <param name="Parts">Its reads and its writes.</param>
internal sealed record CampaignShare(string Workload, string Cluster, int Runs, ImmutableArray<DecidedShare> Parts)
{
    /// <summary>
    /// The minimum percentage of conclusively checked operations. It is low because a stopped node rejects requests
    /// much faster than a running one serves them.
    /// </summary>
    private const int MinPercent = 10;

    public bool IsEnough => Parts.All(part => part.Decided > 0)
        && Parts.Sum(part => part.Decided) * 100 >= Parts.Sum(part => part.Sent) * MinPercent;

    public static IEnumerable<CampaignShare> Sum(IEnumerable<CampaignOutcome> attempts) =>
        from attempt in attempts
        from run in (attempt.Judgement?.Shares ?? []).GroupBy(share => share.Workload, StringComparer.Ordinal)
        group run by (Workload: run.Key, attempt.Cluster) into runs
        let parts = runs.SelectMany(run => run).GroupBy(share => share.Access, StringComparer.Ordinal)
            .Select(same => same.Aggregate((sum, share) => sum.Add(share)))
        select new CampaignShare(runs.Key.Workload, runs.Key.Cluster, runs.Count(), [.. parts]);

    public override string ToString() => string.Join(" and ", Parts);
}
