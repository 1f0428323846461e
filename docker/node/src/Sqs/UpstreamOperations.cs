using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Sqs;

/// <summary>
/// The SQS operations in which the real elastickv differs from AWS. Messages are numbered from 1 and always come with
/// their attributes. A receive gives at most one message of a group. A receipt deletes its message until another
/// receive
/// replaces it, even after the visibility timeout; a replaced receipt is acknowledged and deletes nothing.
/// </summary>
internal static class UpstreamOperations
{
    private const string Attributes = "Attributes", Count = "ApproximateReceiveCount";
    private const string FirstReceive = "ApproximateFirstReceiveTimestamp";
    private const string Group = MessageOperations.Group, Body = MessageOperations.Body;
    private const string DeduplicationId = "MessageDeduplicationId";
    private const string Labels = "MessageAttributes", LabelDigest = "MD5OfMessageAttributes";

    private static readonly string[] IgnoredInReceive =
        ["AttributeNames", "MessageSystemAttributeNames", "ReceiveRequestAttemptId"];

    public static Func<WriteView, JsonObject> Send(RequestMembers body)
    {
        string queue = QueueOperations.Queue(body);
        string text = body.Text(Body) is [_, ..] given ? given : throw SqsErrors.BadParameter($"{Body} is required");
        (string? group, string? id) = (body.TextOrNull(Group), body.TextOrNull(DeduplicationId));
        (int delay, JsonNode? labels) = ((int?)body.Node("DelaySeconds") ?? 0, body.Node(Labels));
        var answer =
            new JsonObject { [LabelDigest] = Digest(labels), ["MD5OfMessageBody"] = MessageOperations.Digest(text) };
        return view =>
        {
            byte[]? sent = FindDeduplicationRow(view.Read, queue, group, id, text);
            if (sent is null || MessageOperations.ReadNumber(view.Read, sent) is not { } number)
            {
                number = (MessageOperations.ReadNumber(view.Read, QueueRows.LastNumber(queue)) ?? 0) + 1;
                var attributes = new JsonObject { ["SentTimestamp"] = Text(view.NowMs) };
                if (id is not null)
                    attributes[DeduplicationId] = id;

                // In a standard queue each message is a group of its own.
                var message = new JsonObject { [Group] = group ?? Text((long)number), [Body] = text };
                (message[Attributes], message[Labels]) = (attributes, labels?.DeepClone());
                byte[] stored = Encoding.ASCII.GetBytes(MessageOperations.Hex(number));
                view.Put(QueueRows.Message(queue, number), Json.Bytes(message).Span);
                view.Put(QueueRows.LastNumber(queue), stored);
                if (sent is not null)
                    view.Store.Put(sent, stored, view.Now + MessageOperations.DeduplicationWindow);
                if (delay > 0)
                    view.Put(QueueRows.Flight(queue, number), new Flight(view.NowMs + (delay * 1000L), 0).Encode());
            }

            answer["MessageId"] = MessageOperations.Hex(number);
            if (sent is not null)
                answer["SequenceNumber"] = Text((long)number);
            return answer;
        };
    }

    public static Func<WriteView, JsonObject> Receive(RequestMembers body)
    {
        (string queue, int most, int? timeout) = MessageOperations.ReadReceive(body);
        bool withLabels = body.Node("MessageAttributeNames") is not null;
        foreach (string ignored in IgnoredInReceive)
            body.Node(ignored);

        return view =>
        {
            JsonObject attributes = QueueOperations.Attributes(view.Read, queue);
            var flight = new Flight(
                view.NowMs + ((timeout ?? QueueOperations.TimeoutOf(attributes)) * 1000L), view.Store.CommitTimestamp);
            Func<string, ulong> rank = UpstreamQueues.RotatePartitions(view, queue, attributes);
            var heads = MessageOperations.Receivable(view.Read, queue)
                .DistinctBy(one => one.Message[Group]!.GetValue<string>(), StringComparer.Ordinal)
                .OrderBy(one => rank(one.Message[Group]!.GetValue<string>()))
                .Take(most)
                .ToList();
            return new JsonObject
            {
                ["Messages"] = new JsonArray(
                    [.. heads.Select(head => Deliver(view, queue, head.Number, head.Message, flight, withLabels))]),
            };
        };
    }

    public static Func<WriteView, JsonObject> Delete(RequestMembers body)
    {
        string queue = QueueOperations.Queue(body);
        Receipt receipt = Receipt.Parse(body.Text("ReceiptHandle"));
        return view =>
        {
            if (FindFlight(view.Read, queue, receipt)?.Receipt == receipt.Token)
            {
                view.Delete(QueueRows.Message(queue, receipt.Message));
                view.Delete(QueueRows.Flight(queue, receipt.Message));
            }

            return [];
        };
    }

    public static Func<WriteView, JsonObject> ChangeVisibility(RequestMembers body)
    {
        string queue = QueueOperations.Queue(body);
        Receipt receipt = Receipt.Parse(body.Text("ReceiptHandle"));
        int timeout = MessageOperations.TimeoutIn(body)
            ?? throw new AwsException("MissingParameter", "VisibilityTimeout is required");
        return view =>
        {
            Flight flight = FindFlight(view.Read, queue, receipt)
                ?? throw new AwsException("ReceiptHandleIsInvalid", "message not found");
            if (flight.Receipt != receipt.Token)
                throw new AwsException("InvalidReceiptHandle", "receipt handle token does not match");

            if (flight.IsOver(view.NowMs))
                throw new AwsException("MessageNotInflight", "message is not currently in flight");

            Flight changed = flight with { VisibleMs = view.NowMs + (timeout * 1000L) };
            view.Put(QueueRows.Flight(queue, receipt.Message), changed.Encode());
            return [];
        };
    }

    /// <summary>
    /// Implements GetQueueAttributes, filtered by name, with defaults for settings that this node cannot change.
    /// </summary>
    public static Func<ReadView, JsonObject> Describe(RequestMembers body)
    {
        Func<ReadView, JsonObject> describe = QueueOperations.Describe(body);
        string queue = QueueOperations.Queue(body);
        string[] names = [.. body.Node("AttributeNames")?.AsArray().Select(name => name!.GetValue<string>()) ?? []];
        return view =>
        {
            JsonObject answer = describe(view);
            JsonObject attributes = answer[Attributes]!.AsObject();
            attributes[QueueAttributes.ByContent] ??= "false";
            attributes["DelaySeconds"] = "0";
            attributes["MaximumMessageSize"] = "262144";
            attributes["MessageRetentionPeriod"] = "345600";
            attributes["QueueArn"] = $"arn:aws:sqs:us-east-1:000000000000:{queue}";
            attributes["ReceiveMessageWaitTimeSeconds"] = "0";
            foreach (string name in attributes.Select(attribute => attribute.Key).ToList())
            {
                if (!names.Contains("All") && !names.Contains(name))
                    attributes.Remove(name);
            }

            return answer;
        };
    }

    /// <summary>
    /// Marks a message as in flight, increments its receive count and returns it. Rewrites the stored message, as
    /// elastickv does.
    /// </summary>
    private static JsonObject Deliver(
        WriteView view, string queue, ulong number, JsonObject message, Flight flight, bool withLabels)
    {
        JsonNode attributes = message[Attributes] ??= new JsonObject();
        attributes[FirstReceive] ??= Text(view.NowMs);
        attributes[Count] = Text(
            long.Parse(attributes[Count]?.GetValue<string>() ?? "0", CultureInfo.InvariantCulture) + 1);
        view.Put(QueueRows.Message(queue, number), Json.Bytes(message).Span);
        view.Put(QueueRows.Flight(queue, number), flight.Encode());

        if (queue.EndsWith(".fifo", StringComparison.Ordinal))
            (attributes[Group], attributes["SequenceNumber"]) = (message[Group]!.DeepClone(), Text((long)number));
        string text = message[Body]!.GetValue<string>();
        var delivered = new JsonObject
        {
            [Attributes] = attributes.DeepClone(),
            ["Body"] = text,
            ["MD5OfBody"] = MessageOperations.Digest(text),
            ["MessageId"] = MessageOperations.Hex(number),
            ["ReceiptHandle"] = new Receipt(number, flight.Receipt).ToString(),
        };
        if (withLabels && message[Labels] is { } labels)
            (delivered[Labels], delivered[LabelDigest]) = (labels.DeepClone(), Digest(labels));
        return delivered;
    }

    /// <summary>
    /// Returns a message's deduplication row key; null in a standard queue. Upstream scopes it by group only in
    /// partitioned queues.
    /// </summary>
    private static byte[]? FindDeduplicationRow(ReadView view, string queue, string? group, string? id, string text)
    {
        JsonObject attributes = QueueOperations.Attributes(view, queue);
        attributes.Remove(QueueAttributes.Scope);
        return (QueueAttributes.IsFifo(attributes), group) switch
        {
            (true, null) => throw new AwsException("MissingParameter", $"FIFO queue requires {Group}"),
            (true, _) => QueueRows.Sent(queue, QueueAttributes.DeduplicationKey(attributes, group, id, text)),
            (false, null) when id is null => null,
            _ => throw AwsException.Invalid(
                $"{(group is null ? DeduplicationId : Group)} is only valid on FIFO queues"),
        };
    }

    /// <summary>Computes SQS's MD5 of message attributes. Binary attributes are unsupported.</summary>
    private static string Digest(JsonNode? labels) => labels is null ? "" : MessageOperations.Digest(
        labels.AsObject().OrderBy(label => label.Key, StringComparer.Ordinal).SelectMany(label => (byte[])
        [
            .. QueueRows.Sized(label.Key), .. QueueRows.Sized(label.Value!["DataType"]!.GetValue<string>()), 1,
            .. QueueRows.Sized((string?)label.Value["StringValue"] ?? throw SqsErrors.Unsupported("binary attributes")),
        ]).ToArray());

    /// <exception cref="AwsException">There is no such queue.</exception>
    private static Flight? FindFlight(ReadView view, string queue, Receipt receipt)
    {
        QueueOperations.Attributes(view, queue);
        if (UpstreamQueues.WasPurged(view, queue, receipt.Message))
            throw new AwsException("ReceiptHandleIsInvalid", "receipt handle does not belong to this queue");
        return view.Get(QueueRows.Flight(queue, receipt.Message)) is { } row ? Flight.Decode(row) : null;
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
