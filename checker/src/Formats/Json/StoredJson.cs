using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Reads the files that the suite has stored. The serializer alone lets a list have a null item.</summary>
internal static class StoredJson
{
    /// <exception cref="JsonException">The text is no such value, or an item of a list is missing.</exception>
    public static T Parse<T>(ReadOnlySpan<byte> json, JsonSerializerOptions options)
    {
        var value = JsonSerializer.Deserialize<T>(json, options) ?? throw new JsonException("it is empty");
        if (json.IndexOf("null"u8) < 0)
            return value;
        var reader = new Utf8JsonReader(json);
        for (var before = JsonTokenType.None; reader.Read(); before = reader.TokenType)
        {
            if (reader.TokenType == JsonTokenType.Null && before != JsonTokenType.PropertyName)
                throw new JsonException("an item of a list is null");
        }

        return value;
    }
}
