using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>
/// Stores plaintext data keys, indexed by their base64 wrapped form, so that a run can be checked after its key service
/// is gone.
/// </summary>
internal static class UnwrappedKeys
{
    public const string FileName = "data-keys.json";

    /// <summary>Unwraps the sidecars' keys through the service, omitting those that it rejects.</summary>
    /// <exception cref="ClusterException">The service is unreachable or denies access.</exception>
    public static async Task<ImmutableDictionary<string, byte[]>> UnwrapAsync(
        KeyServiceClient service, IEnumerable<Sidecar> sidecars)
    {
        var keys = ImmutableDictionary.CreateBuilder<string, byte[]>(StringComparer.Ordinal);
        foreach (var wrapped in sidecars.SelectMany(sidecar => sidecar.Keys.Values, (_, key) => Convert.ToBase64String(key.Wrapped.Span))
            .Distinct(StringComparer.Ordinal))
        {
            if (await service.UnwrapAsync(Convert.FromBase64String(wrapped)) is { Length: 32 } key)
                keys[wrapped] = key;
        }

        return keys.ToImmutable();
    }

    /// <summary>Unwraps the keys of every readable sidecar in the disk images.</summary>
    public static Task<ImmutableDictionary<string, byte[]>> UnwrapAsync(
        KeyServiceClient service, IEnumerable<DiskImage> disks) =>
        UnwrapAsync(service, disks.Select(SidecarFile.Of).OfType<DiskFile>()
            .Select(file => SidecarReader.Read(file, out _)).OfType<Sidecar>());

    /// <summary>
    /// Loads the stored keys. Returns none if the file is missing or corrupt; the checkers then report the keys that
    /// they cannot unwrap.
    /// </summary>
    internal static ImmutableDictionary<string, byte[]> Read(string path)
    {
        try
        {
            return File.Exists(path)
                ? JsonSerializer.Deserialize<ImmutableDictionary<string, byte[]>>(File.ReadAllBytes(path)) ?? []
                : [];
        }
        catch (JsonException)
        {
            return [];
        }
    }

    internal static void Add(string path, IEnumerable<KeyValuePair<string, byte[]>> keys)
    {
        var (all, temporary) = (Read(path).SetItems(keys), $"{path}.tmp");
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        };
        using (var file = new FileStream(temporary, options))
            JsonSerializer.Serialize(file, all);
        File.Move(temporary, path, overwrite: true);
    }
}
