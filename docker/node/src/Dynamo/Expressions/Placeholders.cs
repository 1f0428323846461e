using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Expressions;

/// <summary>Resolves the <c>#name</c> and <c>:value</c> placeholders in one request's expressions.</summary>
/// <param name="names">ExpressionAttributeNames, or null.</param>
/// <param name="values">ExpressionAttributeValues, or null.</param>
internal sealed class Placeholders(JsonNode? names, JsonNode? values)
{
    private readonly Dictionary<string, string> _names = (names as JsonObject ?? []).ToDictionary(name => name.Key, name => name.Value!.GetValue<string>(), StringComparer.Ordinal);
    private readonly JsonObject _values = AttributeValue.Map(values ?? new JsonObject());
    private readonly HashSet<string> _used = new(StringComparer.Ordinal);

    public string Name(string placeholder)
    {
        _used.Add(placeholder);
        return _names.GetValueOrDefault(placeholder)
            ?? throw DynamoException.Validation($"An expression attribute name used in the document path is not defined; attribute name: {placeholder}");
    }

    public JsonObject Value(string placeholder)
    {
        _used.Add(placeholder);
        return _values[placeholder] as JsonObject
            ?? throw DynamoException.Validation($"An expression attribute value used in expression is not defined; attribute value: {placeholder}");
    }

    /// <exception cref="DynamoException">A placeholder is defined but unused.</exception>
    public void RequireAllUsed()
    {
        if (_names.Keys.Concat(_values.Select(value => value.Key)).FirstOrDefault(key => !_used.Contains(key)) is { } unused)
            throw DynamoException.Validation($"Value provided in ExpressionAttribute{(_names.ContainsKey(unused) ? "Names" : "Values")} unused in expressions: keys: {{{unused}}}");
    }
}
