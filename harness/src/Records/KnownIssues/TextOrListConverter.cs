using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Converts a list of strings that JSON may also give as a single string.</summary>
internal sealed class TextOrListConverter : JsonConverter<ImmutableArray<string>>
{
    public override ImmutableArray<string> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options) => reader.TokenType switch
        {
            JsonTokenType.String => [reader.GetString()!],
            JsonTokenType.StartArray => [.. JsonSerializer.Deserialize<string[]>(ref reader, options)!],
            _ => throw new JsonException("A signature must be a string or a list of strings."),
        };

    public override void Write(Utf8JsonWriter writer, ImmutableArray<string> value, JsonSerializerOptions options)
    {
        if (value is [var only])
            writer.WriteStringValue(only);
        else
            JsonSerializer.Serialize(writer, value.ToArray(), options);
    }
}
