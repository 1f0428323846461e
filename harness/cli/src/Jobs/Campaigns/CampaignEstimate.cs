using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Estimates the time of a campaign's remaining runs on this machine and node.</summary>
/// <param name="expected">The seconds of each run, by its id.</param>
internal sealed class CampaignEstimate(IReadOnlyDictionary<string, double> expected, int jobs)
{
    /// <summary>The average CPU use of one run, including nodes, clients and checking.</summary>
    private const double CoresPerRun = 0.67;

    /// <summary>The slowdown factor for a node that ignores the scenarios' short election timeout.</summary>
    private const double SlowElections = 1.5;

    /// <summary>The weight of the initial estimate, in seconds of finished runs.</summary>
    private const double PriorSeconds = 150;

    /// <summary>The seconds of runs for each disk call that is swept, and of each repeat with delays.</summary>
    private const double SecondsPerAim = 60;

    /// <summary>About as many disk calls as elastickv has, for a build that was not probed.</summary>
    private const int UsualDiskCalls = 130;

    private static readonly TimeSpan SlowElectionTime = TimeSpan.FromSeconds(2.5);

    /// <summary>Estimates the time of all runs that are left, which the budget limits.</summary>
    public static TimeSpan EstimateRuns(CampaignOrder order, IEnumerable<CampaignEntry> finished)
    {
        var left = new RunBudget(order, finished, order.Budget, TimeProvider.System).FindLeft();
        var directed = order.Points is { } points
            ? points.DiskCalls.Length + (points.Delayed.IsEmpty ? 0 : DelayPlans.RepeatedRuns)
            : order.Kind.SweepsAllPoints ? UsualDiskCalls / order.Shard.Count : 0;
        var needed = order.Campaign.FillsBudget ? left
            : TimeSpan.FromMinutes(Create(order, Environment.ProcessorCount).MinutesLeft(finished))
                + TimeSpan.FromSeconds(directed * SecondsPerAim / order.Jobs);
        return left == Timeout.InfiniteTimeSpan || needed < left ? needed : left;
    }

    public static CampaignEstimate Create(CampaignOrder order, int cores)
    {
        var runs = order.Campaign.Runs.RemoveAll(run => run.IsSpare);
        var jobs = Math.Max(1, Math.Min(order.Jobs, runs.Length));
        return new(runs.ToDictionary(run => run.Id, Expect, StringComparer.Ordinal), jobs);

        double Expect(CampaignRun run) => CampaignTimes.Usual(run.Plan).TotalSeconds * Slowdown(
            jobs, cores, order.FindSubject(run).Support?.Profile.ElectionTime);
    }

    /// <summary>
    /// Returns the factor by which slow elections and CPU contention lengthen a run. The larger effect dominates.
    /// </summary>
    internal static double Slowdown(int jobs, int cores, TimeSpan? electionTime) =>
        double.Hypot(electionTime > SlowElectionTime ? SlowElections : 1, CoresPerRun * jobs / cores);

    /// <param name="finished">All attempts so far. Their times correct the estimate.</param>
    public int MinutesLeft(IEnumerable<CampaignEntry> finished)
    {
        var attempts = finished.ToLookup(entry => entry.Id, StringComparer.Ordinal);
        var judged = expected.Where(run => attempts[run.Key].Any(entry => entry.Error is null)).ToList();
        var pace = (PriorSeconds + judged.Sum(run => attempts[run.Key].Sum(entry => entry.Seconds)))
            / (PriorSeconds + judged.Sum(run => run.Value));
        var left = expected.Except(judged).Select(run => run.Value * pace).DefaultIfEmpty().ToList();
        return (int)Math.Ceiling(Math.Max(left.Sum() / jobs, left.Max()) / 60);
    }
}
