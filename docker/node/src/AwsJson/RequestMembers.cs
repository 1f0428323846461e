using System.Text.Json.Nodes;

namespace Elastickv.Node.AwsJson;

/// <summary>
/// Reads the members of a JSON request, tracking them so that unread ones can be rejected as unsupported.
/// </summary>
internal class RequestMembers(JsonObject members)
{
    private readonly HashSet<string> _known = new(StringComparer.Ordinal);

    public JsonNode? Node(string name)
    {
        _known.Add(name);
        return members[name];
    }

    public string Text(string name) => TextOrNull(name) ?? throw Missing(name);

    public string? TextOrNull(string name) => Value<string>(name);

    public bool Flag(string name, bool otherwise) => Node(name) is null ? otherwise : Value<bool>(name);

    /// <summary>Reads a member that must be a positive integer; null if absent.</summary>
    public int? Count(string name) => Node(name) is null ? null : Value<int>(name) is > 0 and var count ? count : throw AwsException.Invalid($"{name} must be at least 1");

    /// <exception cref="AwsException">The request has unread members.</exception>
    public virtual void RequireNothingElse()
    {
        if (members.FirstOrDefault(member => member.Value is not null && !_known.Contains(member.Key)).Key is { } unknown)
            throw AwsException.Invalid($"this node does not support the parameter {unknown}");
    }

    protected static AwsException Missing(string name) => AwsException.Invalid($"The parameter {name} is required but was not present in the request, or is empty");

    private T? Value<T>(string name) => Node(name) switch
    {
        null => default,
        JsonValue value when value.TryGetValue(out T? content) => content,
        _ => throw AwsException.Unreadable($"{name} is of another type"),
    };
}
