using System.Collections.Immutable;
using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The list <c>situations</c> of <c>verdict.json</c>, which is left out if it is empty.</summary>
internal static class SituationJson
{
    private const string Name = "situations";

    public static void Write(Utf8JsonWriter json, ImmutableArray<Situation> situations)
    {
        if (situations.IsEmpty)
            return;
        json.WriteStartArray(Name);
        foreach (var situation in situations)
        {
            json.WriteStartObject();
            json.WriteString("phase"u8, situation.Phase);
            json.WriteString("event"u8, situation.Event);
            json.WriteString("role"u8, situation.Role);
            json.WriteString("faults"u8, situation.Faults);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    public static ImmutableArray<Situation> Parse(JsonElement root) =>
        root.TryGetProperty(Name, out var list) ? [.. list.EnumerateArray().Select(ParseOne)] : [];

    private static Situation ParseOne(JsonElement item)
    {
        return new Situation(Text("phase"), Text("event"), Text("role"), Text("faults"));

        string Text(string field) => item.GetProperty(field).GetString() ?? "";
    }
}
