using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

internal static class PlanTimes
{
    /// <summary>
    /// The typical time from a leader's failure to its successor's first entry, in election timeouts.
    /// </summary>
    private const double TimeoutsPerElection = 2;

    private static readonly TimeSpan UsualElectionTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The average log entries per client operation, assuming that half are writes.</summary>
    private const double EntriesPerOperation = 0.5;

    private static readonly TimeSpan RolloutCall = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan NodeStart = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Returns each step's start time relative to the workload's start, assuming that steps are instantaneous.
    /// </summary>
    public static Dictionary<string, TimeSpan> Of(Plan plan) => Schedule(plan, _ => TimeSpan.Zero);

    /// <summary>Estimates the time from the first operation to the end of the last step.</summary>
    public static TimeSpan Estimate(Plan plan)
    {
        var stops = plan.Steps.OfType<FaultBeginStep>().Where(step => step.Fault.StopsNodes).Select(step => step.Id).ToHashSet(StringComparer.Ordinal);
        return Schedule(plan, step => step switch
        {
            RolloutStep or CallStep { Until: null } => RolloutCall,
            ActionStep action => action.Limit / 4,
            FaultEndStep end when stops.Contains(end.Fault) => NodeStart,
            _ => TimeSpan.Zero,
        }).Values.DefaultIfEmpty().Max();
    }

    /// <summary>Returns each step's completion time, given the steps' durations.</summary>
    private static Dictionary<string, TimeSpan> Schedule(Plan plan, Func<Step, TimeSpan> lasts)
    {
        var times = new Dictionary<string, TimeSpan>(StringComparer.Ordinal);
        foreach (var step in plan.Steps)
        {
            var awaited = step.When.Awaited.Select(id => times[id]).DefaultIfEmpty().Max();
            var at = step.When.At ?? TimeSpan.Zero;
            times.Add(step.Id, (awaited > at ? awaited : at) + Wait(step.When, plan.Settings) + lasts(step));
        }

        return times;
    }

    private static TimeSpan Wait(Trigger when, PlanSettings settings) =>
        when.Delay
        + TimeSpan.FromSeconds(when.Entries / (settings.Rate * EntriesPerOperation))
        + ((settings.ElectionTimeout ?? UsualElectionTimeout) * (when.Leader || when.NoLeader || when.On is Moment.NewLeader ? TimeoutsPerElection : 0));
}
