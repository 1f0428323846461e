using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Elastickv.Node.Encryption.Keys;

namespace Elastickv.Node.Encryption.Sidecars;

/// <summary>Parses and validates sidecar JSON, versions 1 and 2 (spec §4.2). Ignores unknown members.</summary>
public static class SidecarReader
{
    private const int OldestVersion = 1;

    /// <exception cref="EncryptionException">One of the sidecar errors.</exception>
    public static Sidecar Read(ReadOnlyMemory<byte> json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            var sidecar = ReadRoot(document.RootElement);
            sidecar.Validate();
            return sidecar;
        }
        catch (Exception error) when (error is JsonException or FormatException or InvalidOperationException)
        {
            throw new EncryptionException(EncryptionError.SidecarMalformed, error.Message);
        }
    }

    private static Sidecar ReadRoot(JsonElement root)
    {
        RequireVersion(root);
        var active = Member(root, "active");
        return new Sidecar
        {
            RaftAppliedIndex = Member(root, "raft_applied_index").GetUInt64(),
            StorageEnvelopeActive = Member(root, "storage_envelope_active").GetBoolean(),
            StorageEnvelopeCutoverIndex = root.TryGetProperty("storage_envelope_cutover_index", out var cutover) ? cutover.GetUInt64() : 0,
            RaftEnvelopeCutoverIndex = Member(root, "raft_envelope_cutover_index").GetUInt64(),
            ActiveStorage = Member(active, "storage").GetUInt32(),
            ActiveRaft = Member(active, "raft").GetUInt32(),
            Keys = ReadKeys(Member(root, "keys")),
        };
    }

    private static JsonElement Member(JsonElement owner, string name) => owner.TryGetProperty(name, out var member)
        ? member
        : throw new EncryptionException(EncryptionError.SidecarMalformed, $"{name} is missing");

    private static void RequireVersion(JsonElement root)
    {
        var version = root.TryGetProperty("version", out var member) ? member.GetInt32() : 0;
        if (version is < OldestVersion or > SidecarWriter.Version)
            throw new EncryptionException(
                EncryptionError.SidecarVersion, $"{version}")
            { Facts = new ErrorFacts.Version(version) };
    }

    private static ImmutableSortedDictionary<uint, SidecarKey> ReadKeys(JsonElement keys)
    {
        var read = ImmutableSortedDictionary.CreateBuilder<uint, SidecarKey>();
        foreach (var member in keys.EnumerateObject())
        {
            if (!read.TryAdd(ParseKeyId(member.Name), ReadKey(member.Value)))
                throw new EncryptionException(EncryptionError.SidecarMalformed, $"key_id {member.Name} stands twice");
        }

        return read.ToImmutable();
    }

    // Only the canonical decimal form: no sign, no leading zero, no space.
    private static uint ParseKeyId(string name)
    {
        if (!uint.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var keyId) ||
            keyId.ToString(CultureInfo.InvariantCulture) != name)
            throw new EncryptionException(EncryptionError.SidecarKeyIdFormat, $"\"{name}\"");
        return keyId != 0 ? keyId : throw new EncryptionException(EncryptionError.SidecarReservedKeyId);
    }

    private static SidecarKey ReadKey(JsonElement key) => new()
    {
        Purpose = PurposeNames.Parse(Member(key, "purpose").GetString() ?? string.Empty),
        Wrapped = [.. Member(key, "wrapped").GetBytesFromBase64()],
        Created = Member(key, "created").GetString() ?? string.Empty,
        LocalEpoch = Member(key, "local_epoch").GetUInt16(),
        Binding = key.TryGetProperty("binding", out var binding) ? [.. binding.GetBytesFromBase64()] : [],
    };
}
