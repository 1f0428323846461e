using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;
using Elastickv.Jepsen.Workloads.Sqs;

namespace Elastickv.Jepsen.Workloads.SqsModel;

/// <summary>
/// Generated SQS requests, checked against the model <c>sqs</c>. A group is a FIFO queue with two message groups. Any
/// client may use any recent receipt, so receipts are often expired, replaced or already used. Private queues may have
/// partitions, and are purged.
/// </summary>
internal sealed class SqsModelWorkload(WorkloadTools tools) : ServiceWorkload(
    Kind.Name, ServiceHistory.SqsModel, new Generations(tools.Keys, tools.Random.Fork()) { MaxUndecided = 3 })
{
    public static readonly WorkloadKind Kind = new(
        "sqs-model",
        'u',
        "SQS: generated sends, receives, deletions and visibility changes, also in batches, checked against a model.",
        tools => new SqsModelWorkload(tools))
    {
        Stores = CanaryType.Conditional,
        IsUsual = false,
        NeedsPlainKeys = true,
        Protocol = "sqs",
        NeedsRightClocks = true,
    };

    private const string Send = "SendMessage", Delete = "DeleteMessage", Change = "ChangeMessageVisibility";
    private const string Receive = "ReceiveMessage", Count = "GetQueueAttributes", Batch = "Batch";
    private const string Messages = "ApproximateNumberOfMessages";
    private const int RecentReceipts = 3;

    private static readonly ImmutableArray<int> Timeouts = [0, 0, 1, 5, 30];

    private readonly ConcurrentDictionary<string, string> _urls = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string[]> _receipts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, OperationValue> _lastSend = new(StringComparer.Ordinal);

    /// <summary>
    /// The first successful send to each queue. It is repeated to check that deduplication outlasts the message's
    /// deletion.
    /// </summary>
    private readonly Dictionary<string, OperationValue> _firstSend = new(StringComparer.Ordinal);

    /// <summary>The queue of the latest send, until <c>NextReceiptStep</c> uses it.</summary>
    private string? _lastSendQueue;
    private (string Queue, string Receipt)? _held;

    public override ImmutableArray<Witness> Witnesses =>
    [
        Witness.Succeeded(Send),
        Replied(Receive, "ReceiptHandle", "no message was received"),
        Replied(Delete, "{}", "no message was deleted") with { Generate = slot => NextReceiptStep(slot, Delete) },
        Replied(Change, "{}", "no visibility timeout was changed") with { Generate = slot => NextReceiptStep(slot, Change) },
        Witness.Succeeded(Count),
        Witness.Optional(Send + Batch),
        Witness.Optional(Delete + Batch),
        Witness.Optional(Change + Batch),
        Witness.Optional("PurgeQueue", "DeleteQueue") with { Generate = Sequence, IsDueOnceTried = true },
    ];

    public override ImmutableArray<string> RequiredCommands => base.RequiredCommands.Add("CreateQueue");

    internal override CollisionTable Collisions => SqsCollisions.Table;

    public override Invocation Next(OperationSlot slot)
    {
        var draw = tools.Random.Next(100);
        var queue = draw < 15 ? Groups.NextToRead() : Groups.Next();
        var receipts = _receipts.GetValueOrDefault(queue, []);
        return draw switch
        {
            < 3 => Sequence(slot),
            < 15 => ServiceSteps.Invoke(FunctionName.Read, queue, ReadAll(queue)),
            < 20 when (draw < 18 ? _lastSend : _firstSend).TryGetValue(queue, out var sent) =>
                new Invocation(ServiceHistory.Request, queue, sent),
            < 34 => Single(Send, queue, Message(slot, 0)),
            < 40 => InBatch(Send, queue, Enumerable.Range(0, 2 + tools.Random.Next(2)).Select(i => Message(slot, i))),
            < 64 => Single(Receive, queue, Take(1 + tools.Random.Next(2), tools.Random.Pick(Timeouts))),
            // With many clients, most queues retire before they have a receipt.
            _ when receipts.Length == 0 => NextReceiptStep(slot, Delete),
            < 78 => Single(Delete, queue, Use(Recent(receipts), Delete)),
            < 84 => InBatch(Delete, queue, receipts.TakeLast(2).Select(receipt => Use(receipt, Delete))),
            < 95 => Single(Change, queue, Use(Recent(receipts), Change)),
            _ => InBatch(Change, queue, receipts.TakeLast(2).Select(receipt => Use(receipt, Change))),
        };
    }

    public override Invocation Probe(OperationSlot slot) => Single(Send, Groups.Next(), Message(slot, 0));

    public override void Invoked(Invocation invocation, OperationSlot slot)
    {
        base.Invoked(invocation, slot);
        if (invocation.Value[0][0].Text is Send or Send + Batch)
            _lastSend[_lastSendQueue = invocation.Key!] = invocation.Value;
    }

    public override void Completed(Invocation invocation, Completion completion)
    {
        base.Completed(invocation, completion);
        if (completion.Type == OperationType.Ok && invocation.Value[0][0].Text is Send or Send + Batch)
            _firstSend.TryAdd(invocation.Key!, invocation.Value);
        if (completion.Type != OperationType.Ok || invocation.Value[0][0].Text != Receive)
            return;
        var received = SqsApi.Objects(JsonNode.Parse(completion.Value[0][2].Text!)!["Messages"])
            .Select(message => $"{message["ReceiptHandle"]}")
            .ToList();
        _receipts[invocation.Key!] =
            [.. _receipts.GetValueOrDefault(invocation.Key!, []).Concat(received).TakeLast(RecentReceipts)];
        var timeout = (int?)ServiceSteps.Parse(invocation.Value[0]).ParseJson()["VisibilityTimeout"];
        if (timeout == Timeouts[^1] && received.FirstOrDefault() is { } receipt)
            _held = (invocation.Key!, receipt);
    }

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken) =>
        (await new SqsApi(node.Sqs, PrepareLimit, _urls).CreateQueueAsync(tools.Keys.Name(0), cancellationToken)).Error;

    public override Request? FindSetup(Request first) =>
        first.ParseJson()["QueueUrl"] is { } queue ? SqsApi.DefineQueue($"{queue}") : null;

    protected override IServiceApi Connect(INode node, TimeSpan limit) => new SqsApi(node.Sqs, limit, _urls);

    protected override IEnumerable<Request> ReadAll(string group) =>
    [
        new(Count, new JsonObject
        {
            ["QueueUrl"] = group,
            ["AttributeNames"] = new JsonArray(Messages, $"{Messages}NotVisible", $"{Messages}Delayed"),
        }),
    ];

    private static Invocation Single(string operation, string queue, JsonObject body)
    {
        body.Insert(0, "QueueUrl", queue);
        return ServiceSteps.Invoke(ServiceHistory.Request, queue, new Request(operation, body));
    }

    private static Invocation InBatch(string operation, string queue, IEnumerable<JsonObject> entries)
    {
        var list = new JsonArray();
        foreach (var entry in entries)
        {
            entry["Id"] = FormattableString.Invariant($"{list.Count}");
            list.Add((JsonNode)entry);
        }

        return Single(operation + Batch, queue, new JsonObject { ["Entries"] = list });
    }

    /// <summary>
    /// Generates a message with a canary as its body. The deduplication ID is not a canary, because it is stored in an
    /// unencrypted key.
    /// </summary>
    private JsonObject Message(OperationSlot slot, int number) => new()
    {
        ["MessageBody"] = tools.Value(slot, number),
        ["MessageGroupId"] = tools.Random.NextBoolean() ? "g" : "h",
        ["MessageDeduplicationId"] = FormattableString.Invariant($"{slot.Index}-{number}"),
    };

    /// <summary>
    /// Generates a sequence that creates, uses, purges, deletes and recreates a queue. Two message groups share a
    /// deduplication ID, which is a duplicate only without partitions. Some queues use content-based deduplication.
    /// </summary>
    private Invocation Sequence(OperationSlot slot)
    {
        var group = Groups.Private(slot);
        var queue = $"{group.Replace('.', '-')}.fifo";
        var attributes = new JsonObject(MessageQueues.CreateAttributes(isPartitioned: tools.Random.Next(3) > 0)
            .Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value)));
        var (first, twin) = (Message(slot, 0), Message(slot, 1));
        (twin["MessageGroupId"], twin["MessageDeduplicationId"]) = ("i", $"{first["MessageDeduplicationId"]}");
        var count = ReadAll(queue).Single();
        var receive = On(Receive, Take(1, Timeouts[^1]));
        var third = Message(slot, 2);
        if (tools.Random.NextBoolean())
        {
            attributes["ContentBasedDeduplication"] = "true";
            third.Remove("MessageDeduplicationId");
        }

        var create = new Request("CreateQueue", new JsonObject { ["QueueName"] = queue, ["Attributes"] = attributes });
        var (repeated, last, delete) = (On(Send, third), On(Send, Message(slot, 3)), On("DeleteQueue", []));
        return ServiceSteps.Invoke(ServiceHistory.Sequence, group,
        [
            create, On(Send, first), On(Send, twin), repeated, repeated, receive, count,
            On("PurgeQueue", []), count, last, receive, count, delete, create, last, count, delete,
        ]);

        Request On(string operation, JsonObject body)
        {
            body.Insert(0, "QueueUrl", queue);
            return new Request(operation, body);
        }
    }

    private static JsonObject Take(int most, int timeout) =>
        new() { ["MaxNumberOfMessages"] = most, ["VisibilityTimeout"] = timeout, ["WaitTimeSeconds"] = 0 };

    /// <summary>
    /// Generates the next step (send, receive, then <c>operation</c>) towards using a valid receipt. Randomly chosen
    /// receipts are seldom valid.
    /// </summary>
    private Invocation NextReceiptStep(OperationSlot slot, string operation)
    {
        var (held, filled) = (_held, _lastSendQueue);
        (_held, _lastSendQueue) = (null, null);
        return held is var (queue, receipt) ? Single(operation, queue, Use(receipt, operation))
            : filled is not null ? Single(Receive, filled, Take(1, Timeouts[^1]))
            : Probe(slot);
    }

    private string Recent(string[] receipts) => tools.Random.NextBoolean() ? receipts[^1] : tools.Random.Pick(receipts);

    private JsonObject Use(string receipt, string operation)
    {
        var body = new JsonObject { ["ReceiptHandle"] = receipt };
        if (operation == Change)
            body["VisibilityTimeout"] = tools.Random.Pick(Timeouts);
        return body;
    }
}
