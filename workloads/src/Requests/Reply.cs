using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The answer to one request.</summary>
/// <param name="Sent">The request with all placeholders filled.</param>
/// <param name="Raw">The answer as it came.</param>
/// <param name="Value">The answer without what differs between two clusters of one build.</param>
internal sealed record Reply(Request Sent, JsonNode? Raw, JsonNode? Value)
{
    /// <summary>Why no answer came; null if one did. That ends the sequence.</summary>
    public string? Loss { get; init; }

    /// <summary>The error with which a node ended instead of answering.</summary>
    public NodeError? Exit { get; init; }

    public bool IsLost => Loss is not null;

    public bool IsError => Raw is JsonObject members && members.ContainsKey(ReplyJson.Error);

    public bool IsSuccess => !IsLost && !IsError;

    /// <summary>Whether the HTTP status blames the server. 501 is a deliberate refusal.</summary>
    public bool IsServerError => IsError && $"{Raw![ReplyJson.Status]}" is ['5', _, _] and not "501";

    public string Text => IsLost ? $"no answer: {Loss}" : ReplyJson.Format(Value);

    public static Reply Lose(Request sent, string reason) => new(sent, Raw: null, Value: null) { Loss = reason };

    public bool Matches(Reply other) => IsLost == other.IsLost && JsonNode.DeepEquals(Value, other.Value);
}
