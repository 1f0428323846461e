using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// Keeps the <c>GetSidecarState</c> responses just before and after each key change. They suffice to detect keys that
/// are older than a log index that the node already reported.
/// </summary>
internal sealed class StateTrail
{
    private SidecarStateReport? _last;
    private ulong _indexBeforeLast;

    /// <summary>Adds a response. If the keys changed, returns the observations to check against the log.</summary>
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

    /// <summary>
    /// Converts a key state response to an event. The event sets no upper bound on the log index, since a node's
    /// reported index may lag the entry being applied.
    /// </summary>
    private static KeysReported Describe(SidecarStateReport reply) =>
        reply.Describe(Probes.StateInChange) with { Until = uint.MaxValue };
}
