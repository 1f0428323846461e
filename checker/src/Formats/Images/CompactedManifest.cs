using System.Collections.Immutable;
using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>The list of the files that compaction has changed in a disk's folder.</summary>
internal sealed record CompactedManifest(int Version, ImmutableArray<CompactedFile> Files)
{
    public const int CurrentVersion = 2;
    public const string FileName = "jepsen-disk.json";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <exception cref="IOException">The file cannot be read, is damaged, or has an unknown version.</exception>
    public static CompactedManifest Read(DiskFile file)
    {
        try
        {
            using var stream = file.Open();
            var manifest = JsonSerializer.Deserialize<CompactedManifest>(stream, Json);
            if (manifest is { Version: not (1 or CurrentVersion) })
                throw new IOException($"{file.Path} has version {manifest.Version}; use a newer version of the suite");
            return manifest is { Files.IsDefault: false } && manifest.Files.All(IsValid)
                ? manifest
                : throw new IOException($"{file.Path} is damaged: it lists an invalid path or length");
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw new IOException($"{file.Path} is damaged: {e.Message}", e);
        }
    }

    public void Write(Stream stream) => JsonSerializer.Serialize(stream, this, Json);

    private static bool IsValid(CompactedFile? file) =>
        file is { Stored: >= 0 } && file.Stored <= file.Length && !file.Path.Contains('\0', StringComparison.Ordinal)
        && !file.Path.Split('/').Any(name => name is "" or "." or "..");
}
