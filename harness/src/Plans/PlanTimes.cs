using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>How long a plan takes as a rule.</summary>
public static class PlanTimes
{
    /// <summary>From the silence of a leader to the first entry of the next, in election timeouts.</summary>
    private const double Election = 2;

    private static readonly TimeSpan UsualElectionTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Every other operation writes, and each write is an entry.</summary>
    private const double EntriesPerOperation = 0.5;

    /// <summary>How long a call of the rollout and the start of a stopped node take, give or take.</summary>
    private static readonly TimeSpan RolloutCall = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan NodeStart = TimeSpan.FromSeconds(1);

    /// <summary>When each step begins if no step takes any time, since the clients began.</summary>
    public static Dictionary<string, TimeSpan> Of(Plan plan) => Schedule(plan, _ => TimeSpan.Zero);

    /// <summary>From the first operation to the end of the last step.</summary>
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

    /// <summary>When each step is reached, with how long it takes itself.</summary>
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
        + ((settings.ElectionTimeout ?? UsualElectionTimeout) * (when.Leader || when.NoLeader || when.On is Moment.NewLeader ? Election : 0));
}
