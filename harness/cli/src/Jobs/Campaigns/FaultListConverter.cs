using System.Text.Json;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Reads the faults of a campaign file, given as a list or as one string with commas.</summary>
internal sealed class FaultListConverter : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.StartArray
            ? string.Join(',', JsonSerializer.Deserialize<string[]>(ref reader, options)!)
            : reader.GetString();

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);
}
