using System.Text.Json.Nodes;

namespace Elastickv.Node.AwsJson;

/// <summary>An AWS protocol error for a rejected request that changed nothing.</summary>
/// <param name="type">The namespaced error name for <c>__type</c>.</param>
internal class AwsException(string type, string message) : Exception(message)
{
    private const string Service = "com.amazon.coral.service#";

    private const int LongestMessage = 1000;

    public virtual JsonObject ToJson() => new() { ["__type"] = type, ["message"] = Message.Length > LongestMessage ? Message[..LongestMessage] : Message };

    public static AwsException Invalid(string message) => new("com.amazon.coral.validate#ValidationException", message);

    public static AwsException Unreadable(string reason) => new(Service + "SerializationException", reason);

    public static AwsException UnknownOperation(string name) => new(Service + "UnknownOperationException", $"this node does not know the operation \"{name}\"");
}
