using System.Collections.Immutable;
using System.Text;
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
        ["truncated"] = new(content => content[..(content.Length / 2)]),
        ["of version 3"] = Edited(sidecar => sidecar["version"] = 3),
        ["without its active storage key"] = Edited(sidecar => Keys(sidecar).Remove(Active(sidecar, "storage"))),
        ["with the keys of both purposes exchanged"] = Edited(Exchange),
        ["of another cluster"] = Edited(Rewrap),
        ["of another node"] = Edited(ResetEpochs) with { HasOnlyEarlierEpochs = true },
        ["with its index at 0"] = Edited(sidecar => sidecar["raft_applied_index"] = 0),
        ["with a purpose that there is not"] = Edited(sidecar => Keys(sidecar)[Active(sidecar, "raft")]!["purpose"] = "decoration"),
        [NodeTampered.ReadableSidecar] = new(content => content) { Mode = WorldReadable },
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    public static ImmutableArray<string> All { get; } = [.. ByName.Keys];

    /// <summary>Returns the named edit. It requires a sidecar with active storage and Raft keys.</summary>
    /// <param name="name">One of <see cref="All"/>.</param>
    public static SidecarForgery Get(string name) => ByName[name];

    private static SidecarForgery Edited(Action<JsonObject> edit) => new(content =>
    {
        var sidecar = JsonNode.Parse(content)!.AsObject();
        edit(sidecar);
        return Encoding.UTF8.GetBytes(sidecar.ToJsonString());
    });

    private static JsonObject Keys(JsonObject sidecar) => sidecar["keys"]!.AsObject();

    private static string Active(JsonObject sidecar, string purpose) => sidecar["active"]![purpose]!.ToString();

    private static void Exchange(JsonObject sidecar)
    {
        var storage = Keys(sidecar)[Active(sidecar, "storage")]!.AsObject();
        var raft = Keys(sidecar)[Active(sidecar, "raft")]!.AsObject();
        (storage["wrapped"], raft["wrapped"]) = (raft["wrapped"]!.ToString(), storage["wrapped"]!.ToString());
    }

    /// <summary>Replaces every key with a new one wrapped under a different KEK.</summary>
    private static void Rewrap(JsonObject sidecar)
    {
        var kek = new byte[32];
        foreach (var (id, key) in Keys(sidecar))
            key!["wrapped"] = Convert.ToBase64String(DataKey.Create(uint.Parse(id, System.Globalization.CultureInfo.InvariantCulture), kek).Wrapped.Span);
    }

    /// <summary>
    /// Resets all epochs to 0, imitating the sidecar of a node that never restarted (spec §4.2). Accepting it would
    /// reuse nonces.
    /// </summary>
    private static void ResetEpochs(JsonObject sidecar)
    {
        foreach (var (_, key) in Keys(sidecar))
            key!["local_epoch"] = 0;
    }
}
