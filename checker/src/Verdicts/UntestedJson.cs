using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The <c>not-tested</c> list of <c>verdict.json</c>. It is left out when it is empty.</summary>
internal static class UntestedJson
{
    private const string Name = "not-tested";

    public static void Write(Utf8JsonWriter json, ImmutableArray<Untested> items)
    {
        if (items.IsDefaultOrEmpty)
            return;
        json.WriteStartArray(Name);
        foreach (var item in items)
        {
            json.WriteStartObject();
            json.WriteString("reason"u8, Format(item.Reason));
            json.WriteString("name"u8, item.Name);
            json.WriteString("why"u8, item.Why);
            if (item.Issue is not null)
                json.WriteString("issue"u8, item.Issue);
            if (!item.Lines.IsEmpty)
            {
                json.WritePropertyName("lines"u8);
                json.WriteRawValue($"[{string.Join(", ", item.Lines)}]");
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    public static ImmutableArray<Untested> Parse(JsonElement parent) =>
        parent.TryGetProperty(Name, out var items) ? [.. items.EnumerateArray().Select(ParseItem)] : [];

    private static Untested ParseItem(JsonElement item) =>
        new(ParseReason(JsonFields.Text(item, "reason")), JsonFields.Text(item, "name"), JsonFields.Text(item, "why"))
        {
            Issue = JsonFields.OptionalText(item, "issue"),
            Lines = item.TryGetProperty("lines", out var lines)
                ? [.. InventoryReader.Parse(JsonMarshal.GetRawUtf8Value(lines), file: null)]
                : [],
        };

    private static string Format(UntestedReason reason) => JsonNamingPolicy.KebabCaseLower.ConvertName(reason.ToString());

    private static UntestedReason ParseReason(string name)
    {
        foreach (var reason in Enum.GetValues<UntestedReason>())
        {
            if (Format(reason) == name)
                return reason;
        }

        throw new FormatException($"\"{name}\" is not a reason for leaving something untested");
    }
}
