using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>An SQS FIFO queue in memory. It refuses a receipt that has expired or was replaced.</summary>
internal sealed class FifoQueue(bool deduplicatesByGroup)
{
    private const int Second = 1000;

    private readonly List<Message> _messages = [];
    private readonly HashSet<string> _sent = new(StringComparer.Ordinal);
    private int _receipts;

    public JsonObject Execute(string operation, JsonObject request, long now) => operation switch
    {
        "CreateQueue" or "DeleteQueue" => Reset(),
        "PurgeQueue" => Clear(),
        "SendMessage" => Send(request),
        "ReceiveMessage" => Receive(request, now),
        "DeleteMessage" or "ChangeMessageVisibility" => UseReceipt(request, now),
        "GetQueueAttributes" => Count(_messages.Count(message => message.HiddenUntil > now)),
        _ => new JsonObject
        {
            ["Failed"] = new JsonArray([.. request["Entries"].Elements()
                .Where(entry => Execute(operation[..^"Batch".Length], entry.Members(), now).Count > 0)
                .Select(entry => new JsonObject { ["Id"] = entry!["Id"].Text() })]),
        },
    };

    private JsonObject Reset()
    {
        _sent.Clear();
        return Clear();
    }

    private JsonObject Clear()
    {
        _messages.Clear();
        return [];
    }

    private JsonObject Count(int hidden) => new()
    {
        ["Attributes"] = new JsonObject
        {
            ["ApproximateNumberOfMessages"] = FormattableString.Invariant($"{_messages.Count - hidden}"),
            ["ApproximateNumberOfMessagesNotVisible"] = FormattableString.Invariant($"{hidden}"),
        },
    };

    private JsonObject Send(JsonObject request)
    {
        var id = request["MessageDeduplicationId"] ?? request["MessageBody"];
        if (_sent.Add($"{(deduplicatesByGroup ? request["MessageGroupId"] : null)} {id}"))
            _messages.Add(new Message(request["MessageGroupId"].Text(), request["MessageBody"].Text()));
        return [];
    }

    private JsonObject Receive(JsonObject request, long now)
    {
        var free = _messages.GroupBy(message => message.Group, StringComparer.Ordinal)
            .Where(group => group.All(message => message.HiddenUntil <= now))
            .SelectMany(group => group);
        var received = new JsonArray();
        foreach (var message in free.Take((int)request["MaxNumberOfMessages"]!).ToList())
        {
            message.Receipt = FormattableString.Invariant($"r{_receipts++}");
            message.HiddenUntil = now + ((int)request["VisibilityTimeout"]! * Second);
            received.Add((JsonNode)new JsonObject { ["Body"] = message.Body, ["ReceiptHandle"] = message.Receipt });
        }

        return new JsonObject { ["Messages"] = received };
    }

    private JsonObject UseReceipt(JsonObject request, long now)
    {
        var receipt = request["ReceiptHandle"].Text();
        if (_messages.Find(message => message.Receipt == receipt && message.HiddenUntil > now) is not { } found)
            return ServiceHistory.Error("ReceiptHandleIsInvalid");
        if ((int?)request["VisibilityTimeout"] is { } timeout)
            found.HiddenUntil = now + (timeout * Second);
        else
            _messages.Remove(found);
        return [];
    }

    private sealed record Message(string Group, string Body)
    {
        public string? Receipt { get; set; }

        public long HiddenUntil { get; set; }
    }
}
