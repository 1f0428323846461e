using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The answer to one request.</summary>
/// <param name="Sent">The request with all placeholders filled.</param>
/// <param name="Raw">The answer as it came.</param>
/// <param name="Value">The answer without what differs between two clusters of one build.</param>
internal sealed partial record Reply(Request Sent, JsonNode? Raw, JsonNode? Value)
{
    /// <summary>Why no answer came; null if one did. That ends the sequence.</summary>
    public string? Loss { get; init; }

    /// <summary>The error with which a node ended instead of answering.</summary>
    public NodeError? Exit { get; init; }

    public bool IsLost => Loss is not null;

    public bool IsTimeout => Loss is "timeout" or "DeadlineExceeded";

    /// <summary>Whether a busy machine or other clients can explain it.</summary>
    public bool MayBeFromLoad =>
        IsLost || IsTurnedAway || (IsError && Overload.IsMatch(ReplyJson.Format(Raw![ReplyJson.Error])));

    public bool IsError => Raw is JsonObject members && members.ContainsKey(ReplyJson.Error);

    public bool IsSuccess => !IsLost && !IsError;

    /// <summary>Whether the HTTP status blames the server. 501 is a deliberate refusal.</summary>
    public bool IsServerError => IsError && $"{Raw![ReplyJson.Status]}" is ['5', _, _] and not "501";

    /// <summary>Whether the node turned it away for the moment, because of other requests.</summary>
    public bool IsTurnedAway => IsError && TurnedAway.IsMatch(ReplyJson.Format(Raw![ReplyJson.Error]));

    /// <summary>Whether the error is the suite's own, such as for a node that is down.</summary>
    public bool IsUnsent => IsError && Raw![ReplyJson.Error] switch
    {
        JsonObject error => $"{error[nameof(Code)]}" == "NotSent",
        var text => $"{text}".StartsWith("not sent: ", StringComparison.Ordinal),
    };

    /// <summary>The code of an error, or nothing if it has none.</summary>
    public string Code => (Raw as JsonObject)?[ReplyJson.Error] switch
    {
        JsonObject error => $"{error["__type"] ?? error[nameof(Code)]}".Split('#')[^1],
        var text => string.Concat($"{text}".TakeWhile(char.IsAsciiLetterUpper)),
    };

    public string Text => IsLost ? $"no answer: {Loss}" : ReplyJson.Format(Value);

    [GeneratedRegex(@"\bBUSY\b|write conflict|txn locked|""SlowDown""", RegexOptions.None, 60_000)]
    private static partial Regex TurnedAway { get; }

    [GeneratedRegex("deadline|timed? ?out|cancel|leader|exhausted|retry|dropped", RegexOptions.IgnoreCase, 60_000)]
    private static partial Regex Overload { get; }

    public static Reply Lose(Request sent, string reason) => new(sent, Raw: null, Value: null) { Loss = reason };

    /// <summary>The outcome of a race, whichever side won. Of an error, only the status and the code count.</summary>
    public static Reply Join(List<Reply> rivals)
    {
        var outcomes = rivals.Select(one => one.IsError
            ? $"error {$"{one.Raw![ReplyJson.Status]} {one.Code}".Trim()}"
            : ReplyFilter.EraseIds(one.Text));
        var text = string.Join(" and ", outcomes.Order(StringComparer.Ordinal));
        return rivals.Find(one => one.IsLost) ?? new(rivals[0].Sent, text, text);
    }

    public bool Matches(Reply other) => IsLost == other.IsLost && JsonNode.DeepEquals(Value, other.Value);
}
