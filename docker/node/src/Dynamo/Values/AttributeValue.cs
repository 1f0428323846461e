using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Node.Dynamo.Values;

/// <summary>
/// Helpers for DynamoDB attribute values. Parsing canonicalizes them, so equal values are equal JSON: no exponents,
/// sorted sets, normalized base64.
/// </summary>
internal static class AttributeValue
{
    private const int MaxDepth = 32;

    /// <summary>Validates and canonicalizes a client's attribute value.</summary>
    /// <exception cref="DynamoException">The value is invalid.</exception>
    public static JsonObject Read(JsonNode? node, int depth = 0)
    {
        if (depth > MaxDepth)
            throw DynamoException.Validation("Nesting Levels have exceeded supported limits");
        if (node is not JsonObject { Count: 1 } value)
            throw DynamoException.Validation("Supplied AttributeValue is empty, must contain exactly one of the supported datatypes");
        (string type, JsonNode? content) = value.First();
        return Of(type, type switch
        {
            "S" => Text(content),
            "N" => PlainNumber(content),
            "B" => PlainBinary(content),
            "BOOL" => Flag(content),
            "NULL" => Flag(content) ? true : throw DynamoException.Validation("Null attribute value types must have the value of true"),
            "SS" => Set(content, item => Text(item)),
            "NS" => Set(content, PlainNumber),
            "BS" => Set(content, PlainBinary),
            "L" => new JsonArray([.. List(content).Select(item => Read(item, depth + 1))]),
            "M" => Map(content, depth + 1),
            _ => throw DynamoException.Validation($"Supplied AttributeValue has the unknown datatype {type}"),
        });
    }

    /// <summary>Validates and canonicalizes an attribute map, such as an item or key.</summary>
    public static JsonObject Map(JsonNode? node, int depth = 0)
    {
        var map = new JsonObject();
        foreach ((string name, JsonNode? value) in node as JsonObject ?? throw DynamoException.Unreadable("a map is expected"))
            map[name] = Read(value, depth);
        return map;
    }

    public static JsonObject Of(string type, JsonNode content) => new() { [type] = content };

    public static string TypeOf(JsonObject value) => value.First().Key;

    public static JsonNode ContentOf(JsonObject value) => value.First().Value!;

    public static JsonObject Copy(JsonObject value) => (JsonObject)value.DeepClone();

    /// <summary>Compares two strings, numbers or binaries; null for other or mismatched types.</summary>
    public static int? Compare(JsonObject one, JsonObject other)
    {
        string type = TypeOf(one);
        if (type != TypeOf(other) || type is not ("S" or "N" or "B"))
            return null;
        return type == "N" ? NumberOf(one).CompareTo(NumberOf(other)) : Bytes(one).AsSpan().SequenceCompareTo(Bytes(other));
    }

    public static Number NumberOf(JsonObject value) => Number.Parse(ContentOf(value).GetValue<string>());

    /// <summary>Returns a binary's decoded bytes, or a string's or number's UTF-8 text.</summary>
    public static byte[] Bytes(JsonObject scalar)
    {
        string text = ContentOf(scalar).GetValue<string>();
        return TypeOf(scalar) == "B" ? Convert.FromBase64String(text) : Encoding.UTF8.GetBytes(text);
    }

    private static string Text(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue(out string? text) ? text : throw DynamoException.Unreadable("a string is expected");

    private static bool Flag(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue(out bool flag) ? flag : throw DynamoException.Unreadable("true or false is expected");

    private static JsonArray List(JsonNode? node) => node as JsonArray ?? throw DynamoException.Unreadable("a list is expected");

    private static string PlainNumber(JsonNode? node) => Number.Parse(Text(node)).ToString();

    private static string PlainBinary(JsonNode? node)
    {
        string text = Text(node);
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out int length) ? Convert.ToBase64String(bytes, 0, length) : throw DynamoException.Unreadable("base64 is expected");
    }

    private static JsonArray Set(JsonNode? node, Func<JsonNode?, string> read)
    {
        string[] items = [.. List(node).Select(read).Order(StringComparer.Ordinal)];
        if (items.Length == 0)
            throw DynamoException.Validation("One or more parameter values were invalid: A set may not be empty");
        if (items.Distinct(StringComparer.Ordinal).Count() < items.Length)
            throw DynamoException.Validation("One or more parameter values were invalid: Input collection contains duplicates.");
        return new JsonArray([.. items.Select(item => JsonValue.Create(item))]);
    }
}
