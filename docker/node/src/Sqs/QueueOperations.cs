using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Sqs;

/// <summary>CreateQueue, ListQueues, GetQueueUrl, GetQueueAttributes, PurgeQueue and DeleteQueue.</summary>
internal static class QueueOperations
{
    private const int LongestName = 80;

    public static Func<WriteView, JsonObject> Create(RequestMembers body) => Create(body, allowsStandard: false);

    public static Func<WriteView, JsonObject> Create(RequestMembers body, bool allowsStandard)
    {
        string name = body.Text("QueueName");
        bool isFifo = name.EndsWith(".fifo", StringComparison.Ordinal);
        if (name.Length is 0 or > LongestName || !(isFifo || allowsStandard)
            || !(isFifo ? name[..^5] : name).All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_'))
            throw SqsErrors.Unsupported("queues but those whose name ends with .fifo, of letters, digits, '-' and '_'");
        JsonObject attributes = QueueAttributes.Read(body.Node("Attributes") as JsonObject ?? [], isFifo);
        return view =>
        {
            if (view.Read.Get(QueueRows.Queue(name)) is not { } row)
                view.Put(QueueRows.Queue(name), Json.Bytes(attributes).Span);
            else if (!JsonNode.DeepEquals(Json.Parse(row), attributes))
                throw SqsErrors.QueueExists();
            return Url(name);
        };
    }

    public static Func<ReadView, JsonObject> Find(RequestMembers body)
    {
        string name = body.Text("QueueName");
        return view =>
        {
            Attributes(view, name);
            return Url(name);
        };
    }

    public static Func<ReadView, JsonObject> List(RequestMembers body)
    {
        byte[] prefix = QueueRows.Queue(body.TextOrNull("QueueNamePrefix") ?? "");
        int start = QueueRows.Queue("").Length;
        return view => new JsonObject
        {
            ["QueueUrls"] = new JsonArray(
                [.. view.Scan(prefix).Select(row => (JsonNode)Address(Encoding.UTF8.GetString(row.Key[start..])))]),
        };
    }

    /// <summary>Implements GetQueueAttributes, returning all attributes regardless of the request.</summary>
    public static Func<ReadView, JsonObject> Describe(RequestMembers body)
    {
        string queue = Queue(body);
        _ = body.Node("AttributeNames");
        return view =>
        {
            JsonObject attributes = Attributes(view, queue);
            ILookup<string, ulong> messages = QueueRows.All(view, queue).ToLookup(
                one => one.Flight?.IsOver(view.NowMs) != false ? ""
                    : one.Flight.Value.Receipt == 0 ? "Delayed" : "NotVisible",
                one => one.Number,
                StringComparer.Ordinal);
            foreach (string state in (string[])["", "NotVisible", "Delayed"])
                attributes[$"ApproximateNumberOfMessages{state}"] =
                    FormattableString.Invariant($"{messages[state].Count()}");
            return new JsonObject { ["Attributes"] = attributes };
        };
    }

    public static Func<WriteView, JsonObject> Purge(RequestMembers body)
    {
        string queue = Queue(body);
        return view =>
        {
            Attributes(view.Read, queue);
            QueueRows.Clear(view, queue);
            return [];
        };
    }

    public static Func<WriteView, JsonObject> Delete(RequestMembers body)
    {
        Func<WriteView, JsonObject> purge = Purge(body);
        string queue = Queue(body);
        return view =>
        {
            JsonObject answer = purge(view);
            QueueRows.Remove(view, queue);
            return answer;
        };
    }

    /// <summary>Extracts the queue name from a request's QueueUrl.</summary>
    public static string Queue(RequestMembers body) => body.Text("QueueUrl").Split('/')[^1];

    /// <exception cref="AwsException">There is no such queue.</exception>
    public static JsonObject Attributes(ReadView view, string queue) => view.Get(QueueRows.Queue(queue)) is { } row ? Json.Parse(row) : throw SqsErrors.NoQueue();

    /// <summary>Returns the queue's default visibility timeout in seconds.</summary>
    public static int TimeoutOf(JsonObject attributes) =>
        int.Parse(attributes[QueueAttributes.Timeout]!.GetValue<string>(), CultureInfo.InvariantCulture);

    /// <summary>Builds a queue URL. The host is a placeholder, since only the name is used.</summary>
    private static string Address(string name) => $"http://localhost/000000000000/{name}";

    private static JsonObject Url(string name) => new() { ["QueueUrl"] = Address(name) };
}
