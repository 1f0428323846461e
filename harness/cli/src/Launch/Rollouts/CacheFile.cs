using System.Security.Cryptography;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>A best-effort JSON Lines cache that processes may share. Read and write errors are ignored.</summary>
internal static class CacheFile
{
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>The variables that nodes inherit from the suite, on which cached results depend.</summary>
    public static IEnumerable<string> InheritedVariables => Environment.GetEnvironmentVariables().Keys.Cast<string>()
        .Where(name => name.StartsWith(Variables.Prefix, StringComparison.Ordinal))
        .Order(StringComparer.Ordinal)
        .Select(name => $"{name}={Environment.GetEnvironmentVariable(name)}");

    public static string NameFolder(string store, string build) =>
        Path.Combine(store, StoreLocation.Results, build.Split(':')[^1]);

    public static string Hash(object conditions) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(conditions)));

    public static List<T> Read<T>(string path)
        where T : class
    {
        try
        {
            return [.. File.ReadLines(path).Select(Parse<T>).OfType<T>()];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    public static void Append<T>(string path, T entry)
    {
        try
        {
            OutputFolder.Create(Path.GetDirectoryName(path)!);
            File.AppendAllLines(path, [JsonSerializer.Serialize(entry, Options)]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The work is done again when it is needed.
        }
    }

    private static T? Parse<T>(string line)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(line, Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
