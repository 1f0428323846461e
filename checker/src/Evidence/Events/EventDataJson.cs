using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Writes and reads the <c>type</c> and <c>data</c> fields of a timeline line.</summary>
internal static class EventDataJson
{
    private static readonly FrozenDictionary<string, Type> Types = typeof(EventData).Assembly.GetTypes()
        .Where(type => type.IsSubclassOf(typeof(EventData)) && !type.IsAbstract)
        .ToFrozenDictionary(NameOf, StringComparer.Ordinal);

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false) },
    };

    public static void Write(Utf8JsonWriter json, EventData data)
    {
        json.WriteString("type"u8, NameOf(data.GetType()));
        json.WritePropertyName("data"u8);
        JsonSerializer.Serialize(json, data, data.GetType(), Options);
    }

    /// <summary>Returns null for a type that this version of the suite does not know.</summary>
    /// <exception cref="FormatException">The fields do not fit the type.</exception>
    public static EventData? Read(string type, ReadOnlySpan<byte> data)
    {
        try
        {
            return Types.TryGetValue(type, out var known)
                ? (EventData?)JsonSerializer.Deserialize(data, known, Options)
                : null;
        }
        catch (JsonException exception)
        {
            throw new FormatException($"\"data\" does not match the type {type} at {exception.Path}", exception);
        }
    }

    private static string NameOf(Type type) =>
        type.GetCustomAttribute<EventTypeAttribute>()?.Name
        ?? throw new InvalidOperationException($"{type.Name} has no {nameof(EventTypeAttribute)}.");
}
