using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>
/// Makes a node's sidecar from its leader's, for a build that has no command for that. An unchanged copy is refused: it
/// has the leader's epochs, and an index behind the node's compacted log.
/// </summary>
internal static class SidecarRebuild
{
    /// <summary>More than the starts that a node makes without registering.</summary>
    private const int EpochMargin = 8;

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>
    /// Returns null if the node has missed a step of the rollout. The leader's file would then be ahead of the node's
    /// log and writer registry, which a node may rightly refuse.
    /// </summary>
    /// <param name="leaders">The leader's <c>keys.json</c>.</param>
    /// <param name="own">The last one that the node wrote, if it is known.</param>
    /// <param name="registered">The epochs under which the leader has registered the node.</param>
    /// <param name="applied">An index that the leader had applied before its file was read.</param>
    public static byte[]? Create(byte[] leaders, byte[]? own, IReadOnlyDictionary<uint, uint> registered, ulong applied)
    {
        var earlier = SidecarContent.Parse(own);
        if (SidecarContent.Parse(leaders) is not { } current)
            return null;
        if (earlier is not null && KeyState.Of(earlier) != KeyState.Of(current))
            return null;
        var file = JsonNode.Parse(leaders)!;
        file["raft_applied_index"] = Math.Max(applied, current.RaftAppliedIndex);
        foreach (var id in current.Keys.Keys)
        {
            // A node may have sealed under an epoch whose registration never came through.
            var epoch = Math.Max(registered.GetValueOrDefault(id), earlier?.Keys[id].LocalEpoch ?? 0);
            file["keys"]![id.ToString(CultureInfo.InvariantCulture)]!["local_epoch"] = epoch;
        }

        return JsonSerializer.SerializeToUtf8Bytes(file, Indented);
    }

    /// <summary>The same sidecar with another <c>raft_applied_index</c>.</summary>
    public static byte[] WithIndex(byte[] sidecar, ulong index)
    {
        var file = JsonNode.Parse(sidecar)!;
        file["raft_applied_index"] = index;
        return JsonSerializer.SerializeToUtf8Bytes(file, Indented);
    }

    /// <summary>
    /// The same sidecar with its epochs a margin above the highest one. Before the raft cutover, the raft key keeps its
    /// epoch: it has encrypted nothing, and a node that starts then uses epoch 0 whatever the file says.
    /// </summary>
    /// <param name="sidecar">A rebuilt sidecar.</param>
    /// <param name="used">An epoch that the node is known to have had.</param>
    public static byte[] WithMargin(byte[] sidecar, ushort used)
    {
        var parsed = SidecarContent.Parse(sidecar)!;
        var highest = parsed.Keys.Values.Select(key => key.LocalEpoch).Append(used).Max();
        var epoch = Math.Min(highest + EpochMargin, ushort.MaxValue);
        var file = JsonNode.Parse(sidecar)!;
        foreach (var id in parsed.Keys.Keys.Where(id => parsed.RaftCutover != 0 || id != parsed.ActiveRaft))
            file["keys"]![id.ToString(CultureInfo.InvariantCulture)]!["local_epoch"] = epoch;
        return JsonSerializer.SerializeToUtf8Bytes(file, Indented);
    }
}
