using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>The manifest of an offloaded snapshot: <c>PREFIX/v1/groups/G/snapshots/INDEX-TERM.json</c>.</summary>
internal static class OffloadManifest
{
    private const int MaximumLength = 1 << 20;

    public static bool IsManifest(DiskFile file) => file.Name.EndsWith(".json", StringComparison.Ordinal)
        && file.Path.Split('/') is [.., "groups", _, "snapshots", _];

    /// <summary>The file name of the snapshot that a manifest refers to.</summary>
    /// <exception cref="InvalidDataException">The manifest is malformed or has an unknown version.</exception>
    public static string ReadPayloadName(DiskFile file)
    {
        const string Malformed = "it is not an offload manifest of version 1";
        if (file.Length > MaximumLength)
            throw new InvalidDataException(Malformed);
        try
        {
            using var stream = file.Open();
            using var json = JsonDocument.Parse(stream);
            return json.RootElement.GetProperty("schema_version").GetInt32() == 1
                ? json.RootElement.GetProperty("payload").GetProperty("sha256").GetString()
                    + DataPaths.SnapshotExtension
                : throw new InvalidDataException(Malformed);
        }
        catch (Exception e)
            when (e is JsonException or FormatException or InvalidOperationException or KeyNotFoundException)
        {
            throw new InvalidDataException(Malformed, e);
        }
    }
}
