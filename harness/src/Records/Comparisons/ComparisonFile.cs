using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>
/// A run's <c>comparison.json</c>, and a campaign's <c>comparisons.json</c> with one for each run id.
/// </summary>
internal static class ComparisonFile
{
    private const string OfRun = "comparison.json";
    private const string OfCampaign = "comparisons.json";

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
    public static BuildComparison? Read(RunFolder run) => Parse<BuildComparison>(Path.Combine(run.Root, OfRun));

    /// <summary>Replaces a campaign's comparisons. Without any there is no file.</summary>
    public static void WriteAll(string campaign, ImmutableDictionary<string, BuildComparison> comparisons)
    {
        var path = Path.Combine(campaign, OfCampaign);
        if (comparisons.IsEmpty)
            File.Delete(path);
        else
            AtomicFile.Write(path, file => JsonSerializer.Serialize(file, comparisons, Options));
    }

    /// <exception cref="StoreException">The file is damaged.</exception>
    public static ImmutableDictionary<string, BuildComparison> ReadAll(string campaign) =>
        Parse<ImmutableDictionary<string, BuildComparison>>(Path.Combine(campaign, OfCampaign)) ?? [];

    private static T? Parse<T>(string path)
        where T : class
    {
        if (!File.Exists(path))
            return null;
        try
        {
            return StoredJson.Parse<T>(File.ReadAllBytes(path), Options);
        }
        catch (JsonException e)
        {
            throw new StoreException($"{path} is damaged at line {e.LineNumber + 1 ?? 1}: restore or remove it.", e);
        }
    }
}
