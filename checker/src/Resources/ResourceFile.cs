using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Resources;

internal static class ResourceFile
{
    public const string Name = "resources.jsonl";

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static string Format(ResourceSample sample) => JsonSerializer.Serialize(sample, Options) + "\n";

    /// <summary>The samples of a run, without torn lines. Runs of early releases have none.</summary>
    public static ImmutableArray<ResourceSample> Read(string runFolder)
    {
        var path = Path.Combine(runFolder, Name);
        return File.Exists(path) ? [.. File.ReadLines(path).Select(Parse).OfType<ResourceSample>()] : [];
    }

    private static ResourceSample? Parse(string line)
    {
        try
        {
            return JsonSerializer.Deserialize<ResourceSample>(line, Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
