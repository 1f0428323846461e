using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Sidecars;

/// <summary>
/// Checks that a sidecar rebuilt from the leader lists the lost sidecar's keys, old ones included (spec §5.5). Reads
/// both from the timeline, because a node missing a key may not recover before disks are captured.
/// </summary>
internal static class RebuiltSidecars
{
    public static IEnumerable<Finding> Judge(IReadOnlyCollection<RunEvent> timeline)
    {
        if (KeyRetirement.IsIn(timeline))
            yield break;
        var lost = NotedSidecar.In(timeline, RunNote.SidecarLost).ToList();
        foreach (var rebuilt in NotedSidecar.In(timeline, RunNote.SidecarRebuilt))
        {
            // A leader that is behind the node does not know its newest keys yet.
            var known = lost
                .Where(one => one.Happened.Time <= rebuilt.Happened.Time && one.Happened.Nodes.SequenceEqual(rebuilt.Happened.Nodes) && one.Applied <= rebuilt.Applied)
                .SelectMany(one => one.Epochs.Keys);
            var missing = known.Except(rebuilt.Epochs.Keys).Order().ToList();
            if (missing.Count > 0)
                yield return About(rebuilt, missing);
        }
    }

    private static Finding About(NotedSidecar rebuilt, List<uint> missing)
    {
        var node = rebuilt.Happened.Nodes[0];
        var keys = string.Join(" and ", missing);
        return new Finding(
            KeyStateKinds.RebuiltWithoutKey,
            $"the sidecar that {node} rebuilt from its leader at {rebuilt.Happened.Time / 1e9:0.0} s is missing key "
                + $"{keys}, which the lost sidecar had")
        { Node = node, Key = $"keys.{missing[0]}" };
    }
}
