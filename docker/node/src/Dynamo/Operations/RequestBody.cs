using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Dynamo.Expressions;
using Elastickv.Node.Dynamo.Values;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>
/// Reads the members and expressions of a DynamoDB request. Unread members are rejected as unsupported.
/// </summary>
internal sealed class RequestBody(JsonObject members) : RequestMembers(members)
{
    private Placeholders? _placeholders;

    public JsonObject Attributes(string name) => AttributeValue.Map(Node(name) ?? throw Missing(name));

    public ImmutableArray<RequestBody> Parts(string name) =>
        Node(name) is JsonArray { Count: > 0 } parts ? [.. parts.Select(part => new RequestBody(part as JsonObject ?? throw Missing(name)))] : throw Missing(name);

    /// <summary>Returns a nested object member, or null.</summary>
    public RequestBody? Part(string name) => Node(name) is JsonObject part ? new RequestBody(part) : null;

    public Condition? Condition(string name) => TextOrNull(name) is { } text ? ConditionReader.Read(text, Placeholders()) : null;

    public Update? Update(string name) => TextOrNull(name) is { } text ? UpdateReader.Read(text, Placeholders()) : null;

    public ImmutableArray<DocumentPath>? Projection()
    {
        if (TextOrNull("ProjectionExpression") is not { } text)
            return null;
        var tokens = new Tokens(text, Placeholders());
        ImmutableArray<DocumentPath> paths = tokens.Paths();
        tokens.End();
        return paths;
    }

    /// <summary>Reads a member that must be one of <c>words</c>, defaulting to the first.</summary>
    public string Choice(string name, params ReadOnlySpan<string> words)
    {
        string chosen = TextOrNull(name) ?? words[0];
        return words.Contains(chosen) ? chosen : throw DynamoException.Validation($"{name} {chosen} is not supported here");
    }

    /// <exception cref="AwsException">The request has unread members or unused placeholders.</exception>
    public override void RequireNothingElse()
    {
        base.RequireNothingElse();
        _placeholders?.RequireAllUsed();
    }

    private Placeholders Placeholders() => _placeholders ??= new Placeholders(Node("ExpressionAttributeNames"), Node("ExpressionAttributeValues"));
}
