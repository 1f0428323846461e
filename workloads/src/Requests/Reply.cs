using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>A node's reply to one request, in raw and normalized form.</summary>
/// <param name="Sent">The request with all placeholders filled.</param>
/// <param name="Value">The reply with nondeterministic parts masked.</param>
internal sealed record Reply(Request Sent, JsonNode? Raw, JsonNode? Value)
{
    /// <summary>The reason that no reply arrived, which ends the sequence, or null.</summary>
    public string? Loss { get; init; }

    /// <summary>The node's exit error if it crashed instead of replying.</summary>
    public NodeError? Exit { get; init; }

    /// <summary>Whether there is no reply because the cluster could not be set up.</summary>
    public bool LacksCluster { get; init; }

    public bool IsLost => Loss is not null;

    public bool IsTimeout => Loss is "timeout" or "DeadlineExceeded";

    /// <summary>Whether the reply is a failure that overload or contention can explain.</summary>
    public bool MayBeFromLoad =>
        IsLost || IsTurnedAway || (IsError && ErrorWords.Overload.IsMatch(ReplyJson.Format(Raw![ReplyJson.Error])));

    public bool IsError => Raw is JsonObject members && members.ContainsKey(ReplyJson.Error);

    public bool IsSuccess => !IsLost && !IsError;

    /// <summary>Whether it has a value that another request has written.</summary>
    public bool IsReadBack => IsSuccess && Text.Contains(RequestTable.Marker, StringComparison.Ordinal)
        && !Sent.Arguments.Contains(RequestTable.Marker, StringComparison.Ordinal);

    /// <summary>Whether the HTTP status is 5xx, other than the deliberate 501.</summary>
    public bool IsServerError => IsError && $"{Raw![ReplyJson.Status]}" is ['5', _, _] and not "501";

    /// <summary>Whether the error is a transient rejection due to contention or overload.</summary>
    public bool IsTurnedAway => IsError && ErrorWords.Contention.IsMatch(ReplyJson.Format(Raw![ReplyJson.Error]));

    /// <summary>Whether the request was never sent, for example because the node is down.</summary>
    public bool IsUnsent => IsError && Raw![ReplyJson.Error] switch
    {
        JsonObject error => $"{error[nameof(Code)]}" == "NotSent",
        var text => $"{text}".StartsWith("not sent: ", StringComparison.Ordinal),
    };

    /// <summary>Whether the error says that the build lacks the operation, or a flag of its start.</summary>
    public bool IsUnsupported => IsError && ErrorWords.Unsupported.IsMatch(ReplyJson.Format(Raw![ReplyJson.Error]));

    /// <summary>
    /// The error in which the node says that it cannot decrypt, also within a transaction's replies; null for none. An
    /// error that only quotes the request does not count.
    /// </summary>
    public string? FailedDecryption
    {
        get => field ?? (ListErrors(Raw).FirstOrDefault(DecryptionFailures.Matches) is { } error
            && !DecryptionFailures.Matches($"{Sent.Operation} {Sent.Arguments}") ? error : null);
        private init;
    }

    public string Code => (Raw as JsonObject)?[ReplyJson.Error] switch
    {
        JsonObject error => $"{error["__type"] ?? error[nameof(Code)]}".Split('#')[^1],
        var text => string.Concat($"{text}".TakeWhile(char.IsAsciiLetterUpper)),
    };

    public string Text => IsLost ? $"no answer: {Loss}" : ReplyJson.Format(Value);

    public static Reply CreateLost(Request sent, string reason) => new(sent, Raw: null, Value: null) { Loss = reason };

    /// <summary>The outcome of a race, whichever side won. Of an error, only the status and the code count.</summary>
    public static Reply Join(List<Reply> rivals)
    {
        var outcomes = rivals.Select(one => one.IsError
            ? $"error {$"{one.Raw![ReplyJson.Status]} {one.Code}".Trim()}"
            : ReplyFilter.EraseIds(one.Text));
        var text = string.Join(" and ", outcomes.Order(StringComparer.Ordinal));
        return (rivals.Find(one => one.IsLost) ?? new(rivals[0].Sent, text, text)) with
        {
            FailedDecryption = rivals.Select(one => one.FailedDecryption).FirstOrDefault(error => error is not null),
        };
    }

    public bool Matches(Reply other) => IsLost == other.IsLost && JsonNode.DeepEquals(Value, other.Value);

    private static IEnumerable<string> ListErrors(JsonNode? reply) => reply switch
    {
        JsonArray items => items.SelectMany(ListErrors),
        JsonObject fields when fields[ReplyJson.Error] is { } error =>
            [error is JsonValue ? $"{error}" : ReplyJson.Format(error)],
        _ => [],
    };
}
