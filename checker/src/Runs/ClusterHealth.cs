using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>Tells when a cluster owed service: no fault was active, a majority ran, no election was due,
/// and no node had a spoilt disk.</summary>
internal sealed class ClusterHealth(RunRecord run, HealthyTime healthy)
{
    /// <summary>How long a cluster may take to settle after a fault, a start or a rollout step, in nanoseconds.</summary>
    private const long Grace = 2_000_000_000;

    private readonly ImmutableArray<Period> _faults = Period.Faults(run.Timeline);
    private readonly ImmutableArray<Period> _steps = Period.Steps(run.Timeline);
    private readonly List<RunEvent> _lives =
        [.. run.Timeline.Where(happened => happened.Kind is RunEventKind.NodeStart or RunEventKind.NodeExit)];

    /// <param name="time">Nanoseconds since the start of the run.</param>
    /// <param name="forWrites">Whether writes are meant, which a rollout step may hold back.</param>
    public bool OwesService(long time, bool forWrites)
    {
        if (_faults.Any(fault => fault.Covers(time, Grace)) || (forWrites && _steps.Any(step => step.Covers(time, Grace))))
            return false;
        if (healthy.IsElection(time))
            return false;
        var down = 0;
        foreach (var node in run.Nodes)
        {
            var last = _lives.FindLast(happened => happened.Time <= time && happened.Nodes.Contains(node));
            if (last is null or { Name: StartReason.First, Data: NodeStarted { Result: StartResult.Ready } })
                continue;
            if (last.Data is not NodeStarted { Result: StartResult.Ready })
                down++;
            else if (time - last.Time < Grace || NodeStops.HasSpoiltDisk(run, node, time))
                return false;
        }

        return down * 2 < run.Nodes.Length;
    }
}
