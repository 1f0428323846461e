using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>
/// Typed accessors for request JSON. They throw on a missing or mistyped part, which marks the request as unsupported.
/// </summary>
internal static class JsonParts
{
    public static JsonObject Members(this JsonNode? node) =>
        node as JsonObject ?? throw new FormatException("no object");

    public static JsonArray Elements(this JsonNode? node) => node as JsonArray ?? throw new FormatException("no list");

    public static string Text(this JsonNode? node) => (string?)node ?? throw new FormatException("no text");

    /// <exception cref="NotSupportedException">
    /// The request has another member, which may change what it does.
    /// </exception>
    public static void AllowOnly(this JsonObject request, params string[] members)
    {
        if (request.Select(member => member.Key).Except(members, StringComparer.Ordinal).FirstOrDefault() is { } other)
            throw new NotInModelException(other);
    }
}
