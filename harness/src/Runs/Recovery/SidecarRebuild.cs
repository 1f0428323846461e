using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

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

    /// <summary>The same sidecar with every epoch set to a margin above the highest one.</summary>
    /// <param name="sidecar">A rebuilt sidecar.</param>
    /// <param name="used">An epoch that the node is known to have had.</param>
    public static byte[] WithMargin(byte[] sidecar, ushort used)
    {
        var highest = SidecarContent.Parse(sidecar)!.Keys.Values.Select(key => key.LocalEpoch).Append(used).Max();
        var file = JsonNode.Parse(sidecar)!;
        foreach (var (_, key) in file["keys"]!.AsObject())
            key!["local_epoch"] = Math.Min(highest + EpochMargin, ushort.MaxValue);
        return JsonSerializer.SerializeToUtf8Bytes(file, Indented);
    }
}
