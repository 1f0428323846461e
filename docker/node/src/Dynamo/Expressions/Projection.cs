using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>Applies a projection expression to an item, preserving nesting and compacting lists.</summary>
internal static class Projection
{
    /// <param name="paths">The parts; null for everything.</param>
    public static JsonObject Of(JsonObject item, IEnumerable<DocumentPath>? paths) =>
        paths is null ? AttributeValue.Copy(item) : Members(item, [.. paths.Select(path => path.Steps)]);

    private static JsonObject Members(JsonObject map, ImmutableArray<ImmutableArray<object>> paths)
    {
        var chosen = new JsonObject();
        foreach (IGrouping<object, ImmutableArray<object>> group in paths.GroupBy(path => path[0]))
        {
            if (group.Key is string name && map[name] is JsonObject value && Part(value, group) is { } part)
                chosen[name] = part;
        }

        return chosen;
    }

    private static JsonArray Items(JsonArray list, ImmutableArray<ImmutableArray<object>> paths) => new(
    [
        .. paths.Where(path => path[0] is int place && place < list.Count).GroupBy(path => (int)path[0]).OrderBy(group => group.Key)
            .Select(group => Part((JsonObject)list[group.Key]!, group)).Where(part => part is not null),
    ]);

    private static JsonObject? Part(JsonObject value, IEnumerable<ImmutableArray<object>> paths)
    {
        ImmutableArray<ImmutableArray<object>> rest = [.. paths.Select(path => path[1..])];
        if (rest.Any(path => path.IsEmpty))
            return AttributeValue.Copy(value);
        JsonNode? inner = AttributeValue.ContentOf(value) switch
        {
            JsonObject map => Members(map, rest),
            JsonArray list when AttributeValue.TypeOf(value) == "L" => Items(list, rest),
            _ => null,
        };
        return inner is JsonObject { Count: > 0 } or JsonArray { Count: > 0 } ? AttributeValue.Of(AttributeValue.TypeOf(value), inner) : null;
    }
}
