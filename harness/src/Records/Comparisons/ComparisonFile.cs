using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>A run's <c>comparison.json</c>.</summary>
internal static class ComparisonFile
{
    private const string OfRun = "comparison.json";

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    public static void Write(RunFolder run, BuildComparison comparison) =>
        AtomicFile.Write(Path.Combine(run.Root, OfRun), file => JsonSerializer.Serialize(file, comparison, Options));

    internal static bool Exists(RunFolder run) => File.Exists(Path.Combine(run.Root, OfRun));

    /// <exception cref="StoreException">The file is damaged.</exception>
    public static BuildComparison? Read(RunFolder run)
    {
        var path = Path.Combine(run.Root, OfRun);
        if (!File.Exists(path))
            return null;
        try
        {
            return StoredJson.Parse<BuildComparison>(File.ReadAllBytes(path), Options);
        }
        catch (JsonException e)
        {
            throw new StoreException($"{path} is damaged at line {e.LineNumber + 1 ?? 1}: restore or remove it.", e);
        }
    }
}
