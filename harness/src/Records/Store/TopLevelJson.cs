using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Reads selected top-level members of a large JSON file. Skipping the rest is about ten times faster than parsing it.
/// </summary>
internal static class TopLevelJson
{
    /// <summary>
    /// Returns the requested members. For a missing or malformed file, returns those read before the error.
    /// </summary>
    public static Dictionary<string, JsonElement> Read(string path, params ReadOnlySpan<string> names)
    {
        var members = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        try
        {
            var reader = new Utf8JsonReader(File.ReadAllBytes(path));
            reader.Read();
            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                var name = reader.GetString()!;
                if (names.Contains(name))
                    members[name] = JsonElement.ParseValue(ref reader);
                else
                    reader.Skip();
            }
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            // What was read so far is worth showing.
        }

        return members;
    }
}
