using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The clock of the part of <c>--budget</c> that all rounds of a campaign's runs share.</summary>
/// <param name="finished">The attempts before the campaign was resumed.</param>
/// <param name="whole">The time of the runs; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
internal sealed class RunBudget(
    CampaignOrder order, IEnumerable<CampaignEntry> finished, TimeSpan whole, TimeProvider time)
{
    private const double MaxGraceSeconds = 120, GraceShare = 0.1, CheckSeconds = 20;

    private readonly long _began = time.GetTimestamp();

    /// <summary>The time spent before resuming. A campaign with fixed runs gets a new budget for those left.</summary>
    private readonly TimeSpan _resumed =
        TimeSpan.FromSeconds(order.Campaign.FillsBudget ? finished.Sum(run => run.Seconds) / order.Jobs : 0);

    /// <summary>The last part, which optional runs leave free for those that are slow or must be repeated.</summary>
    public TimeSpan Grace => TimeSpan.FromSeconds(
        IsLimited && order.AddsRuns ? Math.Min(MaxGraceSeconds, GraceShare * whole.TotalSeconds) : 0);

    /// <summary>The time that the runs have left; infinite without a budget.</summary>
    public TimeSpan UntilEnd => Until(whole);

    /// <summary>The time until unfinished runs are cut short, which leaves some for checking them.</summary>
    public TimeSpan UntilCut => Until(whole - TimeSpan.FromSeconds(Math.Min(CheckSeconds, Grace.TotalSeconds / 2)));

    private bool IsLimited => whole != Timeout.InfiniteTimeSpan;

    /// <summary>Returns what is left of a first share of the time before the grace, which may be infinite.</summary>
    public TimeSpan FindLeft(double share = 1) => Until((whole - Grace) * share);

    private TimeSpan Until(TimeSpan end) =>
        IsLimited ? new(Math.Max(0, (end - _resumed - time.GetElapsedTime(_began)).Ticks)) : whole;
}
