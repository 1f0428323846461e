using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>Implements DynamoDB's <c>size</c>, <c>begins_with</c> and <c>contains</c> functions.</summary>
internal static class Contents
{
    /// <summary>Returns the length of a string, binary or collection; null for other types.</summary>
    public static JsonObject? Size(JsonObject? value)
    {
        int? size = value is null ? null : (AttributeValue.TypeOf(value), AttributeValue.ContentOf(value)) switch
        {
            ("S", var text) => text.GetValue<string>().Length,
            ("B", _) => AttributeValue.Bytes(value).Length,
            (_, JsonArray items) => items.Count,
            (_, JsonObject members) => members.Count,
            _ => null,
        };
        return size is null ? null : AttributeValue.Of("N", $"{size}");
    }

    public static bool BeginsWith(JsonObject value, JsonObject start) =>
        AreText(value, start) && AttributeValue.Bytes(value).AsSpan().StartsWith(AttributeValue.Bytes(start));

    /// <summary>Checks for a substring in a string or binary, or an element in a list or set.</summary>
    public static bool Contains(JsonObject value, JsonObject part)
    {
        if (AreText(value, part))
            return AttributeValue.Bytes(value).AsSpan().IndexOf(AttributeValue.Bytes(part)) >= 0;
        if (AttributeValue.ContentOf(value) is not JsonArray items)
            return false;
        string type = AttributeValue.TypeOf(value);
        return type == "L"
            ? items.Any(item => JsonNode.DeepEquals(item, part))
            : type == AttributeValue.TypeOf(part) + "S" && items.Any(item => JsonNode.DeepEquals(item, AttributeValue.ContentOf(part)));
    }

    private static bool AreText(JsonObject one, JsonObject other) => AttributeValue.TypeOf(one) is "S" or "B" && AttributeValue.TypeOf(one) == AttributeValue.TypeOf(other);
}
