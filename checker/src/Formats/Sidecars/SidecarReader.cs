using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Sidecars;

/// <summary>Reads and validates sidecars as spec §4.2 demands.</summary>
internal static class SidecarReader
{
    /// <summary>
    /// The largest accepted sidecar in bytes, enough for tens of thousands of keys at about 200 bytes each.
    /// </summary>
    public const long MaximumLength = 16 << 20;

    /// <summary>
    /// The sidecar's JSON field names. The optional <c>binding</c> ties a wrapped key to its id and purpose.
    /// </summary>
    internal static IReadOnlyList<string> Words { get; } =
    [
        "version", "raft_applied_index", "storage_envelope_active", "storage_envelope_cutover_index", "raft_envelope_cutover_index", "active", "keys", "purpose", "storage",
        "raft", "wrapped", "created", "local_epoch", "binding",
    ];

    /// <summary>Reads and validates a sidecar. Returns null if it is unreadable or invalid.</summary>
    /// <param name="error">The reason for a null result.</param>
    public static Sidecar? Read(DiskFile file, out string error)
    {
        if (file.Length > MaximumLength)
        {
            error = $"it is {file.Length} bytes long";
            return null;
        }

        try
        {
            using var stream = file.Open();
            using var document = JsonDocument.Parse(stream);
            var sidecar = Parse(document.RootElement);
            error = "";
            return sidecar;
        }
        catch (Exception exception) when (exception is JsonException or FormatException or IOException or InvalidOperationException
            or UnauthorizedAccessException)
        {
            error = exception.Message;
            return null;
        }
    }

    public static bool IsOfLaterVersion(DiskFile file) => FindLaterVersion(file) is not null;

    internal static int? FindLaterVersion(DiskFile file)
    {
        if (file.Length > MaximumLength)
            return null;
        try
        {
            using var stream = file.Open();
            using var document = JsonDocument.Parse(stream);
            var version = Require(document.RootElement, "version").GetInt32();
            return version > 0 && Versions.Find(Versions.Sidecar, version) is null ? version : null;
        }
        catch (Exception exception) when (exception is JsonException or FormatException or IOException or InvalidOperationException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static Sidecar Parse(JsonElement root)
    {
        var stated = Require(root, "version").GetInt32();
        var version = Versions.Find(Versions.Sidecar, stated)
            ?? throw new FormatException($"version {stated} is not 1 or 2");
        var active = Require(root, "active");
        var sidecar = new Sidecar
        {
            Version = version,
            RaftAppliedIndex = Require(root, "raft_applied_index").GetUInt64(),
            StorageEnvelopeActive = Require(root, "storage_envelope_active").GetBoolean(),
            StorageCutover = version == 1 ? 0 : Require(root, "storage_envelope_cutover_index").GetUInt64(),
            RaftCutover = Require(root, "raft_envelope_cutover_index").GetUInt64(),
            ActiveStorage = Require(active, "storage").GetUInt32(),
            ActiveRaft = Require(active, "raft").GetUInt32(),
            Keys = ParseKeys(Require(root, "keys")),
        };
        CheckActive(sidecar, sidecar.ActiveStorage, KeyPurpose.Storage);
        CheckActive(sidecar, sidecar.ActiveRaft, KeyPurpose.Raft);
        return sidecar;
    }

    private static ImmutableSortedDictionary<uint, SidecarKey> ParseKeys(JsonElement keys)
    {
        var parsed = ImmutableSortedDictionary.CreateBuilder<uint, SidecarKey>();
        foreach (var property in keys.EnumerateObject())
        {
            var id = ParseId(property.Name);
            if (!parsed.TryAdd(id, ParseKey(id, property.Value)))
                throw new FormatException($"key {id} is listed twice");
        }

        return parsed.ToImmutable();
    }

    private static uint ParseId(string text)
    {
        if (!uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            || !string.Equals(id.ToString(CultureInfo.InvariantCulture), text, StringComparison.Ordinal))
        {
            throw new FormatException($"key id '{text}' is not a 32-bit decimal number");
        }

        return id == 0 ? throw new FormatException("key id 0 is reserved") : id;
    }

    private static SidecarKey ParseKey(uint id, JsonElement key)
    {
        var purpose = Require(key, "purpose").GetString() switch
        {
            "storage" => KeyPurpose.Storage,
            "raft" => KeyPurpose.Raft,
            var other => throw new FormatException($"key {id} has the purpose '{other}'"),
        };
        var wrapped = Require(key, "wrapped").GetBytesFromBase64();
        // The ciphertext of a key service is longer.
        if (wrapped.Length < KeyWrap.WrappedSize)
            throw new FormatException($"key {id} is wrapped in {wrapped.Length} bytes instead of {KeyWrap.WrappedSize}");
        return new SidecarKey(purpose, wrapped, Require(key, "local_epoch").GetUInt16());
    }

    private static void CheckActive(Sidecar sidecar, uint id, KeyPurpose purpose)
    {
        if (id == 0)
            return;
        if (!sidecar.Keys.TryGetValue(id, out var key))
            throw new FormatException($"the active {purpose} key {id} is not listed");
        if (key.Purpose != purpose)
            throw new FormatException($"the active {purpose} key {id} has the purpose {key.Purpose}");
    }

    private static JsonElement Require(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) ? value : throw new FormatException($"the field '{name}' is missing");
}
