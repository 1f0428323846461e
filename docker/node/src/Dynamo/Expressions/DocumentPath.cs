using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>A path into a DynamoDB item: an attribute name, then map keys and list indexes.</summary>
/// <param name="Steps">Strings and integers; the first is a string.</param>
internal sealed record DocumentPath(ImmutableArray<object> Steps)
{
    public string Attribute => (string)Steps[0];

    public JsonObject? Find(JsonObject item) => Find(item, Steps.Length);

    /// <exception cref="DynamoException">The path's parent is missing or of the wrong type.</exception>
    public void Set(JsonObject item, JsonObject value)
    {
        JsonNode parent = Parent(item) ?? throw Invalid();
        if (parent is JsonObject map && Steps[^1] is string name)
            map[name] = value;
        else if (parent is JsonArray list && Steps[^1] is int place && place < list.Count)
            list[place] = value;
        else if (parent is JsonArray end && Steps[^1] is int)
            end.Add((JsonNode)value);
        else
            throw Invalid();
    }

    /// <exception cref="DynamoException">The path's parent is missing.</exception>
    public void Remove(JsonObject item)
    {
        JsonNode parent = Parent(item) ?? throw Invalid();
        if (parent is JsonObject map && Steps[^1] is string name)
            map.Remove(name);
        else if (parent is JsonArray list && Steps[^1] is int place && place < list.Count)
            list.RemoveAt(place);
    }

    /// <summary>Checks whether either path is a prefix of the other.</summary>
    public bool Overlaps(DocumentPath other) => Steps.Zip(other.Steps).All(pair => pair.First.Equals(pair.Second));

    private static DynamoException Invalid() => DynamoException.Validation("The document path provided in the update expression is invalid for update");

    private JsonNode? Parent(JsonObject item)
    {
        if (Steps.Length == 1)
            return item;
        return Find(item, Steps.Length - 1) is { } value ? AttributeValue.ContentOf(value) : null;
    }

    private JsonObject? Find(JsonObject item, int steps)
    {
        JsonNode? content = item;
        JsonObject? value = null;
        for (int i = 0; i < steps; i++)
        {
            value = (content, Steps[i]) switch
            {
                (JsonObject map, string name) => map[name] as JsonObject,
                (JsonArray list, int place) when place < list.Count => list[place] as JsonObject,
                _ => null,
            };
            if (value is null)
                return null;
            content = AttributeValue.ContentOf(value);
        }

        return value;
    }
}
