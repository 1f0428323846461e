using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>
/// Attribute values in DynamoDB's JSON. In their canonical form equal values have equal texts: numbers have no
/// trailing zeros, and sets and maps are sorted. A value that DynamoDB refuses throws
/// <see cref="InvalidDataException"/>.
/// </summary>
internal static class DynamoValues
{
    public static JsonObject Of(string type, JsonNode content) => new() { [type] = content };

    public static string TypeOf(JsonObject value) => value.GetAt(0).Key;

    /// <summary>Converts an item, key or attribute map to canonical form.</summary>
    public static JsonObject Map(JsonNode? attributes) => new(attributes.Members()
        .OrderBy(attribute => attribute.Key, StringComparer.Ordinal)
        .Select(attribute => KeyValuePair.Create(attribute.Key, (JsonNode?)Canonical(attribute.Value))));

    public static JsonObject Canonical(JsonNode? value)
    {
        var (type, content) = value.Members().Single();
        return type switch
        {
            "S" => Of(type, content.Text()),
            "B" => Of(type, Binary(content)),
            "N" => Of(type, DynamoNumber.Canonical(content.Text())),
            "NULL" when (bool?)content == false => throw new InvalidDataException("NULL must be true"),
            "BOOL" or "NULL" => Of(type, (bool?)content ?? throw new FormatException("no truth value")),
            "BS" => Set(type, content.Elements().Select(Binary)),
            "SS" => Set(type, content.Elements().Select(member => member.Text())),
            "NS" => Set(type, content.Elements().Select(member => DynamoNumber.Canonical(member.Text()))),
            "L" => Of(type, new JsonArray([.. content.Elements().Select(Canonical)])),
            "M" => Of(type, Map(content)),
            _ => throw new NotInModelException($"the type {type}"),
        };
    }

    public static JsonObject Number(int number) => Of("N", number.ToString(CultureInfo.InvariantCulture));

    public static JsonObject Set(string type, IEnumerable<string> members)
    {
        var sorted = members.Order(StringComparer.Ordinal).ToList();
        return sorted.Count == 0 || sorted.Distinct(StringComparer.Ordinal).Count() < sorted.Count
            ? throw new InvalidDataException("a set is empty or repeats a member")
            : Of(type, new JsonArray([.. sorted.Select(member => (JsonNode)member)]));
    }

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

    /// <summary>Compares two numbers, strings or binaries. Returns null for any other pair.</summary>
    public static int? Compare(JsonObject? one, JsonObject? other)
    {
        if (one is null || other is null || TypeOf(one) != TypeOf(other))
            return null;
        return one["N"] is { } number
            ? DynamoNumber.Parse(number.Text()).Units.CompareTo(DynamoNumber.Parse(other["N"].Text()).Units)
            : BytesOf(one)?.AsSpan().SequenceCompareTo(BytesOf(other));
    }

    private static string Binary(JsonNode? text) => Convert.ToBase64String(Convert.FromBase64String(text.Text()));
}
