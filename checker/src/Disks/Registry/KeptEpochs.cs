using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>
/// Checks sidecars as they were before the suite replaced or repaired them, since later disk captures lose that state.
/// A nonce epoch below one already used causes nonce reuse or a failed start.
/// </summary>
internal static class KeptEpochs
{
    public static IEnumerable<Finding> Check(IReadOnlyList<RunEvent> timeline) =>
        (from recorded in timeline
         where recorded.Nodes.Length == 1
         from flaw in FindBelowRegistry(recorded).Concat(FindResetByRotation(recorded, timeline))
         let node = recorded.Nodes[0]
         select new Finding(
             KeyStateKinds.EpochBehind, $"before the suite changed it, the sidecar of {node} {flaw.What}")
         {
             Node = node,
             Time = recorded.Time,
             Key = $"keys.{flaw.Key}.local_epoch",
         }).DistinctBy(finding => (finding.Node, finding.Key));

    private static IEnumerable<(uint Key, string What)> FindBelowRegistry(RunEvent recorded)
    {
        if (recorded.Data is not EpochsKept { Sidecar: { } own, Registered: { } registered })
            yield break;
        foreach (var (key, epoch) in own.Where(each => registered.GetValueOrDefault(each.Key) > each.Value))
            yield return (key, $"had epoch {epoch} under key {key}, but epoch {registered[key]} was registered");
    }

    /// <summary>
    /// Finds a new storage key that got epoch 0 instead of the node's current epoch (spec §4.5). The registry misses
    /// this if the node stopped before registering.
    /// </summary>
    private static IEnumerable<(uint Key, string What)> FindResetByRotation(
        RunEvent recorded, IReadOnlyList<RunEvent> timeline)
    {
        if (recorded.Data is not SidecarKept kept)
            yield break;
        var file = DiskFile.Of(DataPaths.Sidecar, Encoding.UTF8.GetBytes(kept.Content));
        if (SidecarReader.Read(file, out _) is not { ActiveStorage: var active } sidecar
            || !sidecar.Keys.TryGetValue(active, out var key) || key.LocalEpoch > 0)
        {
            yield break;
        }

        var used = sidecar.Keys.Values.Max(other => other.Purpose == KeyPurpose.Storage ? other.LocalEpoch : 0);
        var isFromRepair = NotedSidecar.In(timeline, RunNote.SidecarRebuilt).Any(rebuilt =>
            rebuilt.Happened.Time < recorded.Time && rebuilt.Happened.Nodes.Contains(recorded.Nodes[0])
            && rebuilt.Epochs.ContainsKey(active));
        if (used > 0 && !isFromRepair)
            yield return (active, $"had epoch 0 under the new storage key {active}, after epoch {used} under another");
    }
}
