using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>
/// The specification of the SQS API. Batch entries take effect separately, as does a receive in each message group. A
/// receive may return fewer messages than are visible, or none.
/// </summary>
/// <param name="exchanges">All requests of the group.</param>
internal sealed class SqsSpecification(IEnumerable<ServiceExchange> exchanges) : IServiceSpecification
{
    private const long Second = 1000, DeduplicationInterval = 5 * 60 * Second;
    private const int DefaultTimeout = 30;

    private readonly ILookup<string, ServiceExchange> _requests = exchanges.ToLookup(NameOf, StringComparer.Ordinal);
    private readonly Dictionary<string, SqsQueue> _queues = new(StringComparer.Ordinal);
    private readonly HashSet<(string Queue, string Id)> _attempts = [];

    public IReadOnlyList<ServiceStep> Parse(ServiceExchange exchange)
    {
        var name = NameOf(exchange);
        if (!_queues.TryGetValue(name, out var queue))
            _queues[name] = queue = new SqsQueue(name, [.. _requests[name]]);
        if (exchange.Reply is not null && SqsEntries.Accepted(exchange).Any(one => SqsEntries.IsInvalid(exchange, one)))
            return [Impossible(queue, "is not rejected")];
        var isRetry = exchange.Request["ReceiveRequestAttemptId"] is { } id && !_attempts.Add((name, id.Text()));
        var valid = SqsEntries.All(exchange).Where(entry => !SqsEntries.IsInvalid(exchange, entry)).ToList();
        return exchange.Operation switch
        {
            "DeleteMessage" or "DeleteMessageBatch" or "ChangeMessageVisibility" or "ChangeMessageVisibilityBatch" =>
                valid.ConvertAll(entry => UseReceipt(queue, exchange, entry)),
            _ when exchange.IsRefused || valid.Count == 0 => [],
            "SendMessage" or "SendMessageBatch" => [.. Send(queue, exchange)],
            "ReceiveMessage" => [.. Receive(queue, exchange, isRetry)],
            "GetQueueAttributes" => exchange.Reply is null ? [] : [Count(queue, exchange.Reply)],
            "CreateQueue" => Create(exchange.Request),
            "PurgeQueue" => [new ServiceStep([queue.Prefix], (rows, _) => Purge(queue, rows))],
            "DeleteQueue" => [new ServiceStep([queue.Prefix], (rows, _) => new Transition(rows.Without(queue.Prefix)))],
            _ => throw new NotSupportedException(),
        };
    }

    private static string NameOf(ServiceExchange exchange) =>
        $"{exchange.Request["QueueUrl"] ?? exchange.Request["QueueName"]}".Split('/')[^1];

    private static ServiceStep Impossible(SqsQueue queue, string rule) =>
        new([queue.Prefix], (rows, context) => context.IsAnswered ? Transition.Breaks(rule) : new Transition(rows));

    private static ServiceStep Count(SqsQueue queue, JsonObject reply) =>
        new([queue.Prefix], new MessageCounts(queue, reply["Attributes"].Members()).Run) { IsReadOnly = true };

    /// <summary>
    /// Validates a CreateQueue request and returns no model steps. Queues start empty, and <see cref="SqsQueue"/> has
    /// already read the attributes.
    /// </summary>
    private static List<ServiceStep> Create(JsonObject request)
    {
        request["Attributes"]?.Members().AllowOnly(
            "FifoQueue", "ContentBasedDeduplication", "DeduplicationScope", "FifoThroughputLimit", "PartitionCount",
            "VisibilityTimeout", "DelaySeconds", "ReceiveMessageWaitTimeSeconds");
        return [];
    }

    /// <summary>Removes all messages, and marks the deduplication ids as possibly expired.</summary>
    private static Transition Purge(SqsQueue queue, Rows rows) => new(
        rows.Under(queue.IdPrefix)
            .Aggregate(rows.Without(queue.GroupPrefix), (all, id) => all.With(id.Key, -TimeRange.Infinity)));

    /// <summary>
    /// Returns one step per accepted message. Batch entries of the same message group must stay in order.
    /// </summary>
    private static IEnumerable<ServiceStep> Send(SqsQueue queue, ServiceExchange exchange)
    {
        var lastOfGroup = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in SqsEntries.Accepted(exchange))
        {
            string[] own = queue.IsFifo ? ["MessageGroupId", "MessageDeduplicationId"] : ["DelaySeconds"];
            entry.AllowOnly(["QueueUrl", "Id", "MessageBody", "MessageAttributes", .. own]);
            if (queue.IsFifo && entry["MessageGroupId"] is null)
                throw new NotInModelException("no MessageGroupId");
            var (body, group) = (entry["MessageBody"].Text(), queue.GroupOfSent(entry));
            var delay = ((int?)entry["DelaySeconds"] ?? queue.GetNumber("DelaySeconds") ?? 0) * Second;
            var id = $"{queue.IdPrefix}{(string?)entry["MessageDeduplicationId"] ?? body}\0";
            var sent = !queue.IsFifo ? queue.IdPrefix + group : queue.DeduplicatesByGroup ? id + group : id;
            var mayIgnoreScope = queue is { IsFifo: true, DeduplicatesByGroup: true, IsPartitioned: false };
            var previous = lastOfGroup.GetValueOrDefault(group);
            lastOfGroup[group] = sent;
            yield return new ServiceStep([queue.Prefix], (rows, context) =>
            {
                if (context.IsAnswered && previous is not null && rows[previous].IsNil)
                    return Transition.Breaks("reorders the entries of a group");
                if (mayIgnoreScope && rows.Under(id).Any() && context.IsEnabled(SqsDeviations.ScopeIgnored))
                    return new Transition(rows);
                var message = new QueuedMessage(body, context.Now.Add(delay));
                var added = rows.With(sent, context.Now.Earliest + DeduplicationInterval)
                    .With(group, QueuedMessage.Write([.. QueuedMessage.Read(rows[group]), message]));
                return rows[sent].Integer is not { } forgotten ? new Transition(added)
                    : context.Now.Latest < forgotten ? new Transition(rows)
                    : new Transition(rows, added);
            });
        }
    }

    /// <summary>
    /// Returns one receive step per message group. An indeterminate receive may have taken the first messages of any
    /// group.
    /// </summary>
    private static IEnumerable<ServiceStep> Receive(SqsQueue queue, ServiceExchange exchange, bool isRetry)
    {
        var request = exchange.Request;
        request.AllowOnly(
            "QueueUrl", "VisibilityTimeout", "MaxNumberOfMessages", "WaitTimeSeconds", "ReceiveRequestAttemptId",
            "AttributeNames", "MessageAttributeNames", "MessageSystemAttributeNames");
        var timeout =
            ((int?)request["VisibilityTimeout"] ?? queue.GetNumber("VisibilityTimeout") ?? DefaultTimeout) * Second;
        var most = (int?)request["MaxNumberOfMessages"] ?? 1;
        if (SqsEntries.Received(exchange).Skip(most).Any())
            return [Impossible(queue, "returns more than MaxNumberOfMessages")];
        var received = SqsEntries.Received(exchange).ToLookup(queue.GroupOfReceived, StringComparer.Ordinal);
        var groups = exchange.Reply is null ? queue.Groups : received.Select(group => group.Key);
        return groups.Select(group => new ServiceStep([queue.Prefix], (rows, context) =>
        {
            var messages = QueuedMessage.Read(rows[group]);
            if (!context.IsAnswered)
            {
                return new Transition([.. Enumerable.Range(1, Math.Min(most, messages.Count))
                    .SelectMany(count =>
                        Hide(rows, group, [.. Enumerable.Repeat("", count)], context.Now, timeout).Next)]);
            }

            var wasDelivered =
                !rows[queue.IdPrefix + group].IsNil && messages.TrueForAll(one => one.Receipt is not null);
            if (!queue.IsFifo && wasDelivered && context.IsEnabled(SqsDeviations.DeliveredAgain))
                return new Transition(rows);
            var bodies = received[group].Select(one => one["Body"].Text()).ToList();
            if (!bodies.TrueForAll(body => messages.Exists(message => message.Body == body)))
                return Transition.Breaks("returns a message that the queue does not hold");
            if (isRetry && context.IsEnabled(SqsDeviations.ReceiveRetried))
                return new Transition(rows);
            if (!messages.Take(bodies.Count).Select(message => message.Body).SequenceEqual(bodies))
                return Transition.Breaks("skips an earlier message of the group");

            return Hide(
                rows, group, [.. received[group].Select(one => one["ReceiptHandle"].Text())], context.Now, timeout);
        }));
    }

    /// <summary>
    /// Marks the first messages of a group as in flight. Fails if one is invisible or the group already has a message
    /// in flight.
    /// </summary>
    private static Transition Hide(Rows rows, string group, List<string> receipts, TimeRange now, long timeout)
    {
        var messages = QueuedMessage.Read(rows[group]);
        if (!messages.Take(receipts.Count).All(message => message.MayBeVisible(now)))
            return Transition.Breaks("returns a message that is not visible");
        if (messages.Exists(message => message.Receipt is not null && !message.MayBeVisible(now)))
            return Transition.Breaks("returns a message while another of its group is in flight");
        return new Transition(rows.With(group, QueuedMessage.Write(messages.Select((message, at) =>
            at < receipts.Count ? message with { Receipt = receipts[at], HiddenUntil = now.Add(timeout) } : message))));
    }

    /// <summary>
    /// Parses a deletion or visibility change, which must succeed if its receipt is current and unexpired. With an
    /// outdated receipt, SQS may acknowledge a deletion but keep the message.
    /// </summary>
    private static ServiceStep UseReceipt(SqsQueue queue, ServiceExchange exchange, JsonObject entry)
    {
        entry.AllowOnly("QueueUrl", "Id", "ReceiptHandle", "VisibilityTimeout");
        var (receipt, timeout) = (entry["ReceiptHandle"].Text(), (int?)entry["VisibilityTimeout"] * Second);
        if (exchange.Operation.StartsWith("Delete", StringComparison.Ordinal) == timeout.HasValue)
            throw new NotInModelException("a missing or needless VisibilityTimeout");
        var isRefused = SqsEntries.IsRefused(exchange, entry);
        var (body, group) = queue.FindReceived(receipt) is { } received
            ? (received["Body"].Text(), queue.GroupOfReceived(received))
            : ("", "");
        return new ServiceStep([queue.Prefix], (rows, context) =>
        {
            var messages = QueuedMessage.Read(rows[group]);
            var current = messages.FindIndex(message => message.Receipt == receipt);
            var at = current >= 0 ? current : messages.FindIndex(message => message.Body == body);
            if (context.IsAnswered && isRefused)
            {
                return current < 0 || messages[current].MayBeVisible(context.Now)
                    ? new Transition(rows)
                    : Transition.Breaks("refuses a receipt that is still valid");
            }

            if (at < 0 || (current < 0 && timeout is not null))
                return new Transition(rows);
            if (timeout is null)
                messages.RemoveAt(at);
            else
                messages[at] = messages[at] with { HiddenUntil = context.Now.Add(timeout.Value) };
            var changed = rows.With(group, QueuedMessage.Write(messages));
            return current >= 0 ? new Transition(changed) : new Transition(rows, changed);
        });
    }
}
