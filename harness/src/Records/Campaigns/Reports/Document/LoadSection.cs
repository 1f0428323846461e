using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Builds the report sections on acknowledged writes, write conflicts and checked requests.</summary>
internal static class LoadSection
{
    public static ReportSection Describe(CampaignResult result)
    {
        var items =
            from counts in result.Outcomes.SelectMany(run => PairCounts.Read(run.Judgement))
            group counts by counts.Workload into runs
            orderby runs.Sum(run => run.Writes) descending
            let overlapping = runs.Sum(run => run.Overlapping)
            let best = runs.MaxBy(run => run.Met)
            let text = FormattableString.Invariant(
                $"{runs.Sum(run => run.Writes):N0} acknowledged writes; {overlapping:N0} overlapped another of their key.")
            let pairs = FormattableString.Invariant($" {best.Met} of {best.Pairs} pairs of requests overlapped in one run.")
            select new ReportItem(
                runs.Key, best.Pairs > 0 ? text + pairs : text, overlapping == 0 ? Tone.Warning : Tone.Plain);
        return new ReportSection("load", "Writes and collisions", [.. items]) { IsFolded = true };
    }

    /// <summary>Builds the section that counts conclusively checked requests by workload and kind of cluster.</summary>
    public static ReportSection DescribeShares(CampaignResult result)
    {
        var items = CampaignShare.Sum(result.Outcomes).Select(share => new ReportItem(
            $"{share.Workload}, {share.Cluster}",
            $"{share}, in {CampaignHeadline.Plural(share.Runs, "run")}.",
            share.IsEnough ? Tone.Plain : Tone.Warning));
        return new ReportSection("shares", ShareSection.Title, [.. items.OrderBy(one => one.Label, StringComparer.Ordinal)])
        {
            IsFolded = true,
        };
    }
}
