using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The clock of <c>--budget</c>, which all rounds of a campaign's runs share.</summary>
/// <param name="finished">The attempts before the campaign was resumed.</param>
/// <param name="earlier">The end of a stage beside the runs. The clock starts only then.</param>
internal sealed class RunBudget(
    CampaignOrder order, IEnumerable<CampaignEntry> finished, TimeProvider time, Task? earlier = null)
{
    /// <summary>
    /// The least overtime of a campaign that starts runs until its budget ends. On a busy machine, its last runs would
    /// otherwise be given up.
    /// </summary>
    private static readonly TimeSpan MinOvertime = TimeSpan.FromMinutes(3);

    private readonly Task<long> _began = (earlier ?? Task.CompletedTask).ContinueWith(
        _ => time.GetTimestamp(), default, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);

    /// <summary>The time spent before resuming. A campaign with fixed runs gets a new budget for those left.</summary>
    private readonly TimeSpan _resumed =
        TimeSpan.FromSeconds(order.Campaign.FillsBudget ? finished.Sum(run => run.Seconds) / order.Jobs : 0);

    private bool IsLimited => order.Budget != Timeout.InfiniteTimeSpan;

    /// <summary>Returns what is left of the first part of the budget; infinite without a budget.</summary>
    public TimeSpan FindLeft(double share = 1) => IsLimited ? Until(order.Budget * share) : order.Budget;

    /// <summary>Returns the time until unfinished runs are given up.</summary>
    public TimeSpan FindTimeToDeadline()
    {
        var overtime = order.Budget * CampaignRunner.Grace;
        return IsLimited
            ? Until(order.Budget + (order.AddsRuns && overtime < MinOvertime ? MinOvertime : overtime))
            : TimeSpan.MaxValue;
    }

    private TimeSpan Until(TimeSpan end)
    {
        var spent = _began.IsCompleted ? time.GetElapsedTime(_began.Result) : TimeSpan.Zero;
        return new(Math.Max(0, (end - _resumed - spent).Ticks));
    }
}
