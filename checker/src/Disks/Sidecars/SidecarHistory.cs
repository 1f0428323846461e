using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Sidecars;

/// <summary>
/// Compares a node's final sidecar with an earlier one: indexes and epochs never decrease, and keys and cutovers
/// persist (spec §4.4, §5.5). Earlier sidecars may have been tampered with, so they are not compared with each other.
/// </summary>
internal static class SidecarHistory
{
    /// <param name="mayEnd">Whether keys may be missing because of a <see cref="KeyRetirement"/>.</param>
    /// <param name="wasRebuilt">Whether the sidecar was rebuilt, which may drop unused epochs.</param>
    /// <param name="wasRewrapped">Whether the run wrapped the keys with another KEK, which changes their stored form.</param>
    public static IEnumerable<Finding> Judge(FoundSidecar earlier, FoundSidecar last, bool mayEnd, bool wasRebuilt, bool wasRewrapped)
    {
        var (before, after) = (earlier.Sidecar, last.Sidecar);
        if (after.RaftAppliedIndex < before.RaftAppliedIndex)
            yield return DescribeRegression(last, $"raft_applied_index {after.RaftAppliedIndex}", $"{before.RaftAppliedIndex}", earlier, "raft_applied_index");
        if (before.StorageEnvelopeActive && (!after.StorageEnvelopeActive || after.StorageCutover != before.StorageCutover))
            yield return DescribeRegression(last, $"the storage cutover {after.StorageCutover}", $"{before.StorageCutover}", earlier, "storage_envelope_cutover_index");
        if (before.RaftCutover != 0 && after.RaftCutover != before.RaftCutover)
            yield return DescribeRegression(last, $"the raft cutover {after.RaftCutover}", $"{before.RaftCutover}", earlier, "raft_envelope_cutover_index");
        foreach (var (id, key) in before.Keys)
        {
            if (!after.Keys.TryGetValue(id, out var later))
            {
                if (!mayEnd)
                    yield return DescribeRegression(last, $"no key {id}", "it", earlier, "keys", $"{id}");
            }
            else if (later.LocalEpoch < key.LocalEpoch && !wasRebuilt)
                yield return DescribeRegression(last, $"epoch {later.LocalEpoch} under key {id}", $"{key.LocalEpoch}", earlier, "keys", $"{id}", "local_epoch");
            else if (!wasRewrapped && !later.Wrapped.Span.SequenceEqual(key.Wrapped.Span))
                yield return DescribeRegression(last, $"different material for key {id}", "the original", earlier, "keys", $"{id}", "wrapped");
        }
    }

    private static Finding DescribeRegression(FoundSidecar last, string now, string before, FoundSidecar earlier, params ReadOnlySpan<string> path) =>
        new(KeyStateKinds.SidecarFell,
            $"the sidecar of {last.Image.Node} went backwards: it has {now}, but had {before} in capture "
                + $"'{earlier.Image.Label}'")
        {
            Node = last.Image.Node,
            Capture = last.Image.Label,
            File = last.File.Path,
            Offset = SidecarPlace.Of(last.File, path),
            Key = string.Join('.', path!),
        };
}
