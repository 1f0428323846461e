using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>
/// The invalid edits of <c>keys.json</c> (spec §4.2, §10.2). A node must refuse to start after one, unless it only
/// changes the file mode or resets epochs that never advanced.
/// </summary>
internal static class SidecarForgeries
{
    private const UnixFileMode WorldReadable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private static readonly ImmutableSortedDictionary<string, SidecarForgery> ByName = new Dictionary<string, SidecarForgery>
    {
        ["empty"] = new(_ => []),
        ["truncated"] = new(SidecarEdits.Halve),
        ["of version 3"] = Edited(SidecarEdits.RaiseVersion),
        ["without its active storage key"] = Edited(SidecarEdits.DropStorageKey),
        ["with the keys of both purposes exchanged"] = Edited(SidecarEdits.SwapActiveKeys),
        ["of another cluster"] = Edited(Rewrap),
        ["of another node"] = Edited(ResetEpochs) with { HasOnlyEarlierEpochs = true },
        ["with its index at 0"] = Edited(sidecar => sidecar["raft_applied_index"] = 0),
        ["with a purpose that there is not"] =
            Edited(sidecar => SidecarEdits.FindActive(sidecar, SidecarEdits.Raft)!["purpose"] = "decoration"),
        [NodeTampered.ReadableSidecar] = new(content => content) { Mode = WorldReadable },
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    public static ImmutableArray<string> All { get; } = [.. ByName.Keys];

    /// <summary>Returns the named edit. It requires a sidecar with active storage and Raft keys.</summary>
    /// <param name="name">One of <see cref="All"/>.</param>
    public static SidecarForgery Get(string name) => ByName[name];

    private static SidecarForgery Edited(Action<JsonNode> edit) => new(content => SidecarEdits.Apply(content, edit));

    private static JsonObject Keys(JsonNode sidecar) => sidecar["keys"]!.AsObject();

    /// <summary>Replaces every key with a new one wrapped under a different KEK.</summary>
    private static void Rewrap(JsonNode sidecar)
    {
        var kek = new byte[32];
        foreach (var (id, key) in Keys(sidecar))
            key!["wrapped"] = Convert.ToBase64String(DataKey.Create(uint.Parse(id, System.Globalization.CultureInfo.InvariantCulture), kek).Wrapped.Span);
    }

    /// <summary>
    /// Resets all epochs to 0, imitating the sidecar of a node that never restarted (spec §4.2). Accepting it would
    /// reuse nonces.
    /// </summary>
    private static void ResetEpochs(JsonNode sidecar)
    {
        foreach (var (_, key) in Keys(sidecar))
            key!["local_epoch"] = 0;
    }
}
