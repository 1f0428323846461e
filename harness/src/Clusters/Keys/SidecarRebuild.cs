using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>
/// Derives a node's sidecar from the leader's, for builds without <c>resync-sidecar</c>. The node would reject a plain
/// copy, which has the leader's nonce epochs. The applied index stays, because the node compares it with its snapshot.
/// </summary>
internal static class SidecarRebuild
{
    /// <summary>
    /// The amount added to nonce epochs in a rebuilt sidecar. It allows for restarts whose epochs were never
    /// registered.
    /// </summary>
    private const int EpochMargin = 8;

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>
    /// Builds a node's sidecar from the leader's. Returns null if the leader's is unreadable or the node missed a
    /// rollout step. A node may rightly refuse a sidecar ahead of its log and writer registry.
    /// </summary>
    /// <param name="leaders">The leader's <c>keys.json</c>.</param>
    /// <param name="own">The node's last sidecar, if known.</param>
    /// <param name="registered">The epochs under which the leader has registered the node.</param>
    public static byte[]? Create(byte[] leaders, byte[]? own, IReadOnlyDictionary<uint, uint> registered)
    {
        var earlier = SidecarContent.Parse(own);
        if (SidecarContent.Parse(leaders) is not { } current)
            return null;
        if (earlier is not null && KeyState.Of(earlier) != KeyState.Of(current))
            return null;
        var file = JsonNode.Parse(leaders)!;
        foreach (var id in current.Keys.Keys)
        {
            // A node may have sealed under an epoch whose registration never came through.
            var epoch = Math.Max(registered.GetValueOrDefault(id), earlier?.Keys[id].LocalEpoch ?? 0);
            file["keys"]![id.ToString(CultureInfo.InvariantCulture)]!["local_epoch"] = epoch;
        }

        return JsonSerializer.SerializeToUtf8Bytes(file, Indented);
    }

    /// <summary>
    /// Returns a copy of the sidecar with its nonce epochs raised safely above the highest used. Before Raft log
    /// encryption is enabled, the Raft key is skipped: it is unused, and a starting node takes epoch 0 anyway.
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
