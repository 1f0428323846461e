using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>A parsed update expression. All new values are computed from the original item.</summary>
/// <param name="Sets">Paths and their value functions; a null result removes the path.</param>
internal sealed record Update(ImmutableArray<KeyValuePair<DocumentPath, Func<JsonObject, JsonObject?>>> Sets,
    ImmutableArray<DocumentPath> Removes)
{
    /// <summary>All paths that the update sets or removes.</summary>
    public IEnumerable<DocumentPath> Paths => Sets.Select(set => set.Key).Concat(Removes);

    /// <exception cref="DynamoException">The update is invalid for this item.</exception>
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
        // Remove the highest list index first, so the others do not shift.
        foreach (DocumentPath path in Removes.OrderByDescending(path => path.Steps[^1] as int?))
            path.Remove(item);
        return item;
    }
}
