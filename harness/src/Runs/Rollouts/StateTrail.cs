using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// One reader's replies to GetSidecarState. A reply may be ahead of the index that it names, but not behind it, and
/// least of all behind an index that an earlier reply named. So of equal replies, only the first and last matter.
/// </summary>
internal sealed class StateTrail
{
    private SidecarStateReport? _last;
    private ulong _indexBeforeLast;

    /// <summary>Returns what must be compared with the log: nothing, unless the keys have changed.</summary>
    public KeysReported[] Add(SidecarStateReport reply)
    {
        var (last, earlier) = (_last, _indexBeforeLast);
        (_last, _indexBeforeLast) = (reply, last?.LatestAppliedIndex ?? 0);
        if (last is null)
            return [];

        var (before, after) = (Describe(last), Describe(reply));
        return before.Describe() == after.Describe() ? [] :
        [
            before with { From = earlier },
            before with { Probe = Probes.StateAtIndex.Name, From = last.LatestAppliedIndex },
            after with { From = last.LatestAppliedIndex },
        ];
    }

    /// <summary>While a node applies an entry, its status may not show that entry yet, and so gives no upper bound.</summary>
    private static KeysReported Describe(SidecarStateReport reply) =>
        reply.Describe(Probes.StateInChange) with { Until = uint.MaxValue };
}
