using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Removes or replaces one part of a stored file.</summary>
internal static class JsonDamage
{
    /// <summary>Lists every member, and the first item of every list.</summary>
    public static IEnumerable<string> ListPaths(JsonNode? node) => ListParts(node).Select(part => part.GetPath());

    /// <param name="json">The replacement; null to remove the part.</param>
    public static string Apply(string text, string path, string? json)
    {
        var whole = JsonNode.Parse(text)!;
        var part = ListParts(whole).First(one => one.GetPath() == path);
        if (json is null && part.Parent is JsonObject owner)
            owner.Remove(part.GetPropertyName());
        else
            part.ReplaceWith(JsonNode.Parse(json ?? "{}"));
        return whole.ToJsonString();
    }

    private static IEnumerable<JsonNode> ListParts(JsonNode? node) => (node switch
    {
        JsonObject members => members.Select(member => member.Value),
        JsonArray items => items.Take(1),
        _ => [],
    }).OfType<JsonNode>().SelectMany(part => ListParts(part).Prepend(part));
}
