using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Tells where and when a run was exposed to an issue that it meant to work around.</summary>
internal static class FailedWorkarounds
{
    /// <summary>
    /// One window for each failure and node that it concerns, until the workaround succeeds for that node.
    /// </summary>
    public static List<TriggerWindow> Find(RunRecord run, string issue)
    {
        var uses = (
            from entry in run.Timeline
            let used = entry.Data as WorkaroundUsed
            where used?.Issue == issue
            from node in entry.Nodes.IsEmpty ? run.Nodes : entry.Nodes
            select (entry.Time, Node: node, Used: used, IsForAll: entry.Nodes.IsEmpty)).ToList();
        return
        [
            .. from failure in uses
               where failure.Used.IsUndone
               let successes =
                   from use in uses
                   where use.Time > failure.Time && use.Node == failure.Node && !use.Used.IsUndone
                   where use.Used.Workaround == failure.Used.Workaround
                       && !(use.IsForAll && IsAway(run, use.Node, use.Time))
                   select use.Time
               select new TriggerWindow([failure.Node], failure.Time, failure.Time)
               {
                   Until = successes.FirstOrDefault(long.MaxValue),
               },
        ];
    }

    /// <summary>What is done for the whole cluster passes over a node that is down or cut off.</summary>
    private static bool IsAway(RunRecord run, string node, long time) =>
        Period.Faults(run.Timeline).Any(fault =>
            fault.Does(FaultActions.Disconnects) && fault.Nodes.Contains(node) && fault.Covers(time))
        || run.Timeline.LastOrDefault(entry =>
            entry.Time <= time && entry.Nodes.Contains(node) && entry.Data is NodeStarted or NodeExited)
            is { Data: not NodeStarted { Result: StartResult.Ready } };
}
