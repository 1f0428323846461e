using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Reads the files that the suite has stored. The serializer alone lets a list have a null item.</summary>
internal static class StoredJson
{
    /// <exception cref="JsonException">The text is no such value, or an item of a list is missing.</exception>
    public static T Parse<T>(ReadOnlySpan<byte> json, JsonSerializerOptions options)
    {
        var reader = new Utf8JsonReader(json);
        var mayHaveNull = json.IndexOf("null"u8) >= 0;
        for (var before = JsonTokenType.None; mayHaveNull && reader.Read(); before = reader.TokenType)
        {
            if (reader.TokenType == JsonTokenType.Null
                && before is not (JsonTokenType.PropertyName or JsonTokenType.None))
                throw new JsonException("an item of a list is null");
        }

        return JsonSerializer.Deserialize<T>(json, options) ?? throw new JsonException("it is empty");
    }
}
