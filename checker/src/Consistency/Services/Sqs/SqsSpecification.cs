using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>
/// SQS's calls on FIFO queues. The entries of a batch take effect one by one, and so does a receive in each message
/// group. A receive may return fewer messages than are visible, or none. A queue has a row for each group, and one for
/// each deduplication id.
/// </summary>
internal sealed class SqsSpecification : IServiceSpecification
{
    private const long Second = 1000, DeduplicationInterval = 5 * 60 * Second;
    private const int DefaultTimeout = 30;

    private readonly Dictionary<(string Queue, string Body), string> _groups = [];
    private readonly Dictionary<(string Queue, string Receipt), string> _bodies = [];

    /// <param name="exchanges">
    /// All requests, which tell the group of each message and the message of each receipt.
    /// </param>
    public SqsSpecification(IEnumerable<ServiceExchange> exchanges)
    {
        foreach (var exchange in exchanges)
        {
            var queue = QueueOf(exchange);
            foreach (var entry in EntriesOf(exchange).Where(entry => entry["MessageGroupId"] is not null))
                _groups.TryAdd((queue, entry["MessageBody"].Text()), $"{queue}group {entry["MessageGroupId"].Text()}");
            foreach (var (body, receipt) in MessagesIn(exchange.Reply))
                _bodies.TryAdd((queue, receipt), body);
        }
    }

    public IReadOnlyList<ServiceStep> Parse(ServiceExchange exchange)
    {
        var queue = QueueOf(exchange);
        return exchange.Operation switch
        {
            "SendMessage" or "SendMessageBatch" => [.. Send(queue, exchange)],
            "ReceiveMessage" => [.. Receive(queue, exchange)],
            "DeleteMessage" or "DeleteMessageBatch" or "ChangeMessageVisibility" or "ChangeMessageVisibilityBatch" =>
                [.. EntriesOf(exchange).Select(entry => UseReceipt(queue, entry, IsRefused(exchange, entry)))],
            "GetQueueAttributes" =>
                exchange.Reply is null ? [] : [Count(queue, exchange.Reply["Attributes"].Members())],
            _ => throw new NotSupportedException(),
        };
    }

    /// <summary>The prefix of the queue's rows.</summary>
    private static string QueueOf(ServiceExchange exchange) => $"{exchange.Request["QueueUrl"].Text()}\n";

    private static IEnumerable<JsonObject> EntriesOf(ServiceExchange exchange) =>
        exchange.Request["Entries"]?.Elements().Select(entry => entry.Members()) ?? [exchange.Request];

    private static IEnumerable<(string Body, string Receipt)> MessagesIn(JsonObject? reply) =>
        reply?["Messages"]?.Elements().Select(one => (one.Members()["Body"].Text(), one!["ReceiptHandle"].Text()))
            ?? [];

    private static bool IsRefused(ServiceExchange exchange, JsonObject entry) => exchange.IsRefused
        || exchange.Reply?["Failed"]?.Elements()
            .Any(failed => JsonNode.DeepEquals(failed.Members()["Id"], entry["Id"])) == true;

    /// <summary>The entries of one group keep their order within a batch.</summary>
    private static IEnumerable<ServiceStep> Send(string queue, ServiceExchange exchange)
    {
        var lastOfGroup = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in EntriesOf(exchange).Where(entry => !IsRefused(exchange, entry)))
        {
            entry.AllowOnly("QueueUrl", "Id", "MessageBody", "MessageGroupId", "MessageDeduplicationId");
            var (body, group) = (entry["MessageBody"].Text(), $"{queue}group {entry["MessageGroupId"].Text()}");
            var sent = $"{queue}id {(string?)entry["MessageDeduplicationId"] ?? body}";
            var previous = lastOfGroup.GetValueOrDefault(group);
            lastOfGroup[group] = sent;
            yield return new ServiceStep([queue], (rows, now, isAnswered) =>
            {
                if (isAnswered && previous is not null && rows[previous].IsNil)
                    return new Transition();
                var added = rows.With(sent, now.Earliest + DeduplicationInterval)
                    .With(group, QueuedMessage.Write([.. QueuedMessage.Read(rows[group]), new QueuedMessage(body)]));
                return rows[sent].Integer is not { } forgotten ? new Transition(added)
                    : now.Latest < forgotten ? new Transition(rows)
                    : new Transition(rows, added);
            });
        }
    }

    /// <summary>Hides the first messages of a group; null if one of them is certainly hidden already.</summary>
    private static Rows? Hide(Rows rows, string group, List<string> receipts, TimeRange now, long timeout)
    {
        var messages = QueuedMessage.Read(rows[group]);
        if (receipts.Count > messages.Count || !messages.Take(receipts.Count).All(message => message.MayBeVisible(now)))
            return null;
        return rows.With(group, QueuedMessage.Write(messages.Select((message, at) =>
            at < receipts.Count ? new QueuedMessage(message.Body, receipts[at], now.Add(timeout)) : message)));
    }

    /// <summary>elastickv counts exactly, although SQS only promises approximate numbers.</summary>
    private static ServiceStep Count(string queue, JsonObject attributes)
    {
        var visible = int.Parse(attributes["ApproximateNumberOfMessages"].Text(), CultureInfo.InvariantCulture);
        var hidden =
            int.Parse(attributes["ApproximateNumberOfMessagesNotVisible"].Text(), CultureInfo.InvariantCulture);
        return new ServiceStep([queue], (rows, now, isAnswered) =>
        {
            var messages = rows.Under($"{queue}group ").SelectMany(row => QueuedMessage.Read(row.Value)).ToList();
            var fits = visible + hidden == messages.Count
                && visible <= messages.Count(message => message.MayBeVisible(now))
                && hidden <= messages.Count(message => message.MayBeHidden(now));
            return fits || !isAnswered ? new Transition(rows) : new Transition();
        })
        {
            IsReadOnly = true,
        };
    }

    /// <summary>A receive without a reply may have taken the first messages of any group.</summary>
    private IEnumerable<ServiceStep> Receive(string queue, ServiceExchange exchange)
    {
        var timeout = ((int?)exchange.Request["VisibilityTimeout"] ?? DefaultTimeout) * Second;
        var most = Math.Clamp((int?)exchange.Request["MaxNumberOfMessages"] ?? 1, 1, 10);
        var received = MessagesIn(exchange.Reply)
            .ToLookup(one => _groups.GetValueOrDefault((queue, one.Body), ""), StringComparer.Ordinal);
        var groups = exchange.Reply is null
            ? _groups.Where(one => one.Key.Queue == queue).Select(one => one.Value).Distinct(StringComparer.Ordinal)
            : received.Select(group => group.Key);
        return groups.Select(group => new ServiceStep([queue], (rows, now, isAnswered) =>
        {
            var (bodies, receipts) =
                (received[group].Select(one => one.Body), received[group].Select(one => one.Receipt).ToList());
            IEnumerable<List<string>> choices = !isAnswered
                ? Enumerable.Range(1, most).Select(count => Enumerable.Repeat("", count).ToList())
                : QueuedMessage.Read(rows[group]).Take(receipts.Count).Select(message => message.Body)
                    .SequenceEqual(bodies) ? [receipts]
                : [];
            return new Transition(
                [.. choices.Select(choice => Hide(rows, group, choice, now, timeout)).OfType<Rows>()]);
        }));
    }

    /// <summary>
    /// A deletion or a change of visibility. It may be refused unless its receipt is the latest and has not timed out.
    /// With a replaced receipt, SQS may acknowledge a deletion and keep the message.
    /// </summary>
    private ServiceStep UseReceipt(string queue, JsonObject entry, bool isRefused)
    {
        var (receipt, timeout) = (entry["ReceiptHandle"].Text(), (int?)entry["VisibilityTimeout"] * Second);
        var body = _bodies.GetValueOrDefault((queue, receipt), "");
        var group = _groups.GetValueOrDefault((queue, body), "");
        return new ServiceStep([queue], (rows, now, isAnswered) =>
        {
            var messages = QueuedMessage.Read(rows[group]);
            var current = messages.FindIndex(message => message.Receipt == receipt);
            var at = current >= 0 ? current : messages.FindIndex(message => message.Body == body);
            if (isAnswered && isRefused)
                return current < 0 || messages[current].MayBeVisible(now) ? new Transition(rows) : new Transition();
            if (at < 0 || (current < 0 && timeout is not null))
                return new Transition(rows);
            if (timeout is null)
                messages.RemoveAt(at);
            else
                messages[at] = messages[at] with { HiddenUntil = now.Add(timeout.Value) };
            var changed = rows.With(group, QueuedMessage.Write(messages));
            return current >= 0 ? new Transition(changed) : new Transition(rows, changed);
        });
    }
}
