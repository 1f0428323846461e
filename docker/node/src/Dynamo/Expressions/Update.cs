using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>What an update does to an item: every new value is made of the item as it was.</summary>
/// <param name="Sets">Places and what is put there; null empties the place.</param>
/// <param name="Removes">Places that are emptied.</param>
internal sealed record Update(ImmutableArray<KeyValuePair<DocumentPath, Func<JsonObject, JsonObject?>>> Sets,
    ImmutableArray<DocumentPath> Removes)
{
    /// <summary>Every place that it changes.</summary>
    public IEnumerable<DocumentPath> Paths => Sets.Select(set => set.Key).Concat(Removes);

    /// <exception cref="DynamoException">It cannot be done to this item.</exception>
    public JsonObject Apply(JsonObject old)
    {
        JsonObject item = AttributeValue.Copy(old);
        foreach ((DocumentPath path, Func<JsonObject, JsonObject?> compute) in Sets)
        {
            if (compute(old) is { } value)
                path.Set(item, AttributeValue.Copy(value));
            else
                path.Remove(item);
        }
        // From the end of a list on, so that no place changes before it is emptied.
        foreach (DocumentPath path in Removes.OrderByDescending(path => path.Steps[^1] as int?))
            path.Remove(item);
        return item;
    }
}
