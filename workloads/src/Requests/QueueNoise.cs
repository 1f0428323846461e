using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Handles elastickv's nondeterministic SQS replies that field masks cannot normalize.</summary>
internal static class QueueNoise
{
    private const string Messages = "Messages", Limit = "MaxNumberOfMessages";

    /// <summary>
    /// Checks whether an error may name any of several invalid attributes, since elastickv validates them in Go map
    /// order.
    /// </summary>
    public static bool NamesAnyAttribute(Reply reply) =>
        reply.IsError
        && reply.Raw![ReplyJson.Error] is JsonObject error
        && $"{error["__type"]}".Contains("InvalidAttribute", StringComparison.Ordinal)
        && ReplyJson.Parse(reply.Sent.Arguments) is JsonObject request
        && (request["Attributes"] ?? request["MessageAttributes"]) is JsonObject { Count: > 1 };

    /// <summary>
    /// Maps each message id in a non-FIFO SQS batch to the id of the first identical message. Identical messages are
    /// interchangeable, because random ids decide their delivery order.
    /// </summary>
    public static IEnumerable<(string Id, string First)> ListInterchangeable(Reply reply) =>
        from entry in (((reply.Raw as JsonObject)?[ReplyJson.Body] as JsonObject)?["Successful"] as JsonArray ?? [])
            .OfType<JsonObject>()
        where entry["MessageId"] is not null && entry["SequenceNumber"] is null
        group $"{entry["MessageId"]}" by $"{entry["MD5OfMessageBody"]} {entry["MD5OfMessageAttributes"]}" into same
        from id in same
        select (id, same.First());

    public static bool CreatesPartitions(Reply reply) => reply is { IsSuccess: true, Sent.Operation: "CreateQueue" }
        && reply.Sent.Arguments.Contains("\"PartitionCount\"", StringComparison.Ordinal);

    /// <summary>
    /// Repeats a receive until it has the requested number of messages or finds none, and merges the replies. A single
    /// receive skips further partitions after 100 ms.
    /// </summary>
    public static async Task<JsonObject> DrainAsync(Request receive, Func<Request, Task<JsonObject>> send)
    {
        var reply = await send(receive);
        if (reply[ReplyJson.Body] is not JsonObject body)
            return reply;
        var wanted = receive.ParseJson()[Limit] is JsonValue limit && limit.TryGetValue(out int number) ? number : 1;
        while (wanted - ((body[Messages] as JsonArray)?.Count ?? 0) is > 0 and var missing)
        {
            var next = await send(receive.With(Limit, missing));
            if (next[ReplyJson.Body] is not JsonObject rest)
                return next;
            if (rest[Messages] is not JsonArray { Count: > 0 } more)
                break;
            body[Messages] = new JsonArray([.. (body[Messages] as JsonArray ?? []).Concat(more).Select(Copy)]);
        }

        return reply;

        static JsonNode? Copy(JsonNode? message) => message?.DeepClone();
    }
}
