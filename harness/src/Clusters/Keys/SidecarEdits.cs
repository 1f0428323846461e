using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>The edits of <c>keys.json</c> that faults, probes and lives share.</summary>
internal static class SidecarEdits
{
    public const string Storage = "storage", Raft = "raft";

    public static byte[] Apply(byte[] content, Action<JsonNode> edit)
    {
        var file = JsonNode.Parse(content)!;
        edit(file);
        return Encoding.UTF8.GetBytes(file.ToJsonString());
    }

    public static byte[] Halve(byte[] content) => content[..(content.Length / 2)];

    /// <summary>Returns the entry of a purpose's active key, or null if there is none.</summary>
    public static JsonNode? FindActive(JsonNode file, string purpose) => file["keys"]?[$"{file["active"]?[purpose]}"];

    /// <summary>Returns the entry of the first key that is no longer active, or null.</summary>
    public static JsonNode? FindOld(JsonNode file) => (file["keys"] as JsonObject ?? []).Select(key => key.Value)
        .FirstOrDefault(key => key != FindActive(file, Storage) && key != FindActive(file, Raft));

    public static void Remove(JsonNode? key) => key?.Parent!.AsObject().Remove(key.GetPropertyName());

    public static void RaiseVersion(JsonNode file) => file["version"] = 3;

    public static void DropStorageKey(JsonNode file) => Remove(FindActive(file, Storage));

    public static void UnsetRaftKey(JsonNode file) => file["active"]?[Raft] = 0;

    public static void SwapActiveKeys(JsonNode file)
    {
        if (FindActive(file, Storage) is { } storage && FindActive(file, Raft) is { } raft)
            (storage["wrapped"], raft["wrapped"]) = ($"{raft["wrapped"]}", $"{storage["wrapped"]}");
    }

    /// <summary>Sets the nonce epoch of a purpose's active key.</summary>
    public static Action<JsonNode> SetEpoch(string purpose, int epoch) =>
        file => FindActive(file, purpose)?["local_epoch"] = epoch;
}
