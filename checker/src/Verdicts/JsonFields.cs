using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Verdicts;

internal static class JsonFields
{
    private static readonly JsonSerializerOptions Strict =
        new(JsonSerializerOptions.Web) { RespectNullableAnnotations = true };

    /// <exception cref="FormatException">It is null.</exception>
    public static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString() ?? throw new FormatException($"\"{name}\" is null");

    public static string? OptionalText(JsonElement element, string name) => element.TryGetProperty(name, out var text) ? text.GetString() : null;

    /// <summary>Reads a list of texts. A missing list is empty.</summary>
    public static ImmutableArray<string> Texts(JsonElement element, string name) =>
        element.TryGetProperty(name, out var list) ? [.. list.EnumerateArray().Select(text => text.GetString() ?? "")] : [];

    /// <summary>Reads a list of records. A missing list is empty.</summary>
    public static ImmutableArray<T> Records<T>(JsonElement element, string name) =>
        element.TryGetProperty(name, out var list)
            ? StoredJson.Parse<ImmutableArray<T>>(JsonMarshal.GetRawUtf8Value(list), Strict)
            : [];

    public static void WriteRecordsIfAny<T>(Utf8JsonWriter json, string name, ImmutableArray<T> records)
    {
        if (records.IsEmpty)
            return;
        json.WritePropertyName(name);
        JsonSerializer.Serialize(json, records, JsonSerializerOptions.Web);
    }

    public static void WriteTexts(Utf8JsonWriter json, string name, ImmutableArray<string> texts)
    {
        json.WriteStartArray(name);
        foreach (var text in texts)
            json.WriteStringValue(text);
        json.WriteEndArray();
    }

    public static void WriteTextsIfAny(Utf8JsonWriter json, string name, ImmutableArray<string> texts)
    {
        if (!texts.IsDefaultOrEmpty)
            WriteTexts(json, name, texts);
    }
}
