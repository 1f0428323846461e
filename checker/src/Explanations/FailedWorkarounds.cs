using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Finds the nodes and periods in which a known issue's workaround was not in effect.</summary>
internal static class FailedWorkarounds
{
    /// <summary>
    /// Returns a time window for each workaround failure and affected node, lasting until the workaround next succeeds
    /// there.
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
                       && !(use.IsForAll && IsUnreachable(run, use.Node, use.Time))
                   select use.Time
               select new TriggerWindow([failure.Node], failure.Time, failure.Time)
               {
                   Until = successes.FirstOrDefault(long.MaxValue),
               },
        ];
    }

    /// <summary>
    /// Checks whether a node was down or disconnected at a time, and so missed a cluster-wide workaround.
    /// </summary>
    private static bool IsUnreachable(RunRecord run, string node, long time) =>
        Period.Faults(run.Timeline).Any(fault =>
            fault.Does(FaultActions.Disconnects) && fault.Nodes.Contains(node) && fault.Covers(time))
        || run.Timeline.LastOrDefault(entry =>
            entry.Time <= time && entry.Nodes.Contains(node) && entry.Data is NodeStarted or NodeExited)
            is { Data: not NodeStarted { Result: StartResult.Ready } };
}
