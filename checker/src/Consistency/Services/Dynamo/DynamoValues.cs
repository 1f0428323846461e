using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>
/// Attribute values in DynamoDB's JSON. In their canonical form equal values have equal texts: numbers have no
/// trailing zeros, and sets and maps are sorted. Numbers are limited to 28 digits.
/// </summary>
internal static class DynamoValues
{
    public static JsonObject Of(string type, JsonNode content) => new() { [type] = content };

    public static string TypeOf(JsonObject value) => value.GetAt(0).Key;

    /// <summary>An item, a key or the content of a map, in canonical form.</summary>
    public static JsonObject Map(JsonNode? attributes) => new(attributes.Members()
        .OrderBy(attribute => attribute.Key, StringComparer.Ordinal)
        .Select(attribute => KeyValuePair.Create(attribute.Key, (JsonNode?)Canonical(attribute.Value))));

    public static JsonObject Canonical(JsonNode? value)
    {
        var (type, content) = value.Members().Single();
        return type switch
        {
            "S" or "B" => Of(type, content.Text()),
            "N" => Number(ParseNumber(content)),
            "BOOL" or "NULL" => Of(type, (bool?)content ?? throw new FormatException("no truth value")),
            "SS" or "BS" => Set(type, content.Elements().Select(member => member.Text())),
            "NS" => Set(type, content.Elements().Select(member => Format(ParseNumber(member)))),
            "L" => Of(type, new JsonArray([.. content.Elements().Select(Canonical)])),
            "M" => Of(type, Map(content)),
            _ => throw new NotSupportedException(),
        };
    }

    public static JsonObject Number(decimal number) => Of("N", Format(number));

    public static decimal ParseNumber(JsonNode? text) =>
        decimal.Parse(text.Text(), NumberStyles.Float, CultureInfo.InvariantCulture);

    public static JsonObject Set(string type, IEnumerable<string> members) =>
        Of(type, new JsonArray([.. members.Order(StringComparer.Ordinal).Select(member => (JsonNode)member)]));

    /// <summary>The members of a set; null for any other value.</summary>
    public static IEnumerable<string>? MembersOf(JsonObject? value) =>
        (value?["SS"] ?? value?["NS"] ?? value?["BS"])?.Elements().Select(member => member.Text());

    /// <summary>The bytes of a string or binary; null for any other value.</summary>
    public static byte[]? BytesOf(JsonObject? value) =>
        value?["S"] is { } text ? Encoding.UTF8.GetBytes(text.Text())
        : value?["B"] is { } binary ? Convert.FromBase64String(binary.Text())
        : null;

    public static bool AreEqual(JsonObject? one, JsonObject? other) =>
        one is not null && JsonNode.DeepEquals(one, other);

    /// <summary>The order of two numbers, strings or binaries; null for any other pair.</summary>
    public static int? Compare(JsonObject? one, JsonObject? other)
    {
        if (one is null || other is null || TypeOf(one) != TypeOf(other))
            return null;
        return one["N"] is { } number
            ? ParseNumber(number).CompareTo(ParseNumber(other["N"]))
            : BytesOf(one)?.AsSpan().SequenceCompareTo(BytesOf(other));
    }

    private static string Format(decimal number) =>
        number.ToString("0.############################", CultureInfo.InvariantCulture);
}
