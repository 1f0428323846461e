using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Compares a reply with the JSON that a request file gives for it.</summary>
internal static class ReplyPattern
{
    /// <summary>
    /// Checks whether a reply matches a pattern. Objects match on the given fields only, and errors by substring.
    /// </summary>
    public static bool Matches(JsonNode? pattern, JsonNode? reply) => (pattern, reply) switch
    {
        (JsonObject { Count: 0 }, _) => !HasError(reply),
        (JsonObject bound, JsonValue) when bound["at-least"] is { } least => ReadNumber(reply) >= ReadNumber(least),
        (JsonObject bound, JsonValue) when bound["at-most"] is { } most => ReadNumber(reply) <= ReadNumber(most),
        (JsonObject wanted, JsonObject given) => wanted.All(one => one is { Key: ReplyJson.Error, Value: JsonValue }
            ? given[one.Key] is { } error && ReadText(error).Contains(ReadText(one.Value), StringComparison.Ordinal)
            : Matches(one.Value, given[one.Key])),
        (JsonArray wanted, JsonArray given) => wanted.Count == given.Count && wanted.Zip(given, Matches).All(ok => ok),
        _ => JsonNode.DeepEquals(pattern, reply),
    };

    /// <summary>Reduces a reply to the fields in the pattern, or returns all of it if one is missing.</summary>
    public static JsonNode? Narrow(JsonNode? pattern, JsonNode? reply) =>
        pattern is JsonObject { Count: > 0 } wanted && reply is JsonObject given
        && wanted.All(one => given.ContainsKey(one.Key))
            ? new JsonObject(wanted.Select(one => KeyValuePair.Create(one.Key, Narrow(one.Value, given[one.Key]))))
            : reply?.DeepClone();

    public static bool HasError(JsonNode? reply) => reply switch
    {
        JsonArray items => items.Any(HasError),
        JsonObject fields => fields.ContainsKey(ReplyJson.Error),
        _ => false,
    };

    private static decimal? ReadNumber(JsonNode? value) =>
        decimal.TryParse(value?.ToJsonString(), CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string ReadText(JsonNode error) =>
        ProtobufSpaces.Normalize(error is JsonValue ? $"{error}" : ReplyJson.Format(error));
}
