using System.Globalization;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>
/// A queue's attributes and message identities, inferred from all its requests. The model keeps one row per message
/// group and per deduplication id; in a standard queue each message is its own group.
/// </summary>
internal sealed class SqsQueue
{
    private readonly Dictionary<string, string> _attributes = new(StringComparer.Ordinal);
    private readonly Dictionary<JsonObject, string> _groups = [];
    private readonly Dictionary<string, JsonObject> _received = new(StringComparer.Ordinal);
    private readonly ILookup<string, (JsonObject Entry, string? Id)> _sent;

    public SqsQueue(string name, List<ServiceExchange> exchanges)
    {
        Prefix = $"{name}\n";
        var accepted = exchanges.FindAll(exchange => !exchange.IsRefused);
        var created = accepted.FindAll(exchange => exchange.Operation == "CreateQueue");
        if (created.Exists(other => !JsonNode.DeepEquals(other.Request, created[0].Request))
            && accepted.Exists(exchange => exchange.Operation == "DeleteQueue"))
            throw new NotInModelException("a queue that has two definitions");
        var described = accepted.TakeWhile(one => one.Operation != "SetQueueAttributes").Select(one => one.Reply);
        foreach (var (key, value) in created.Select(one => one.Request).Concat(described)
            .SelectMany(json => json?["Attributes"]?.Members() ?? []))
            _attributes.TryAdd(key, $"{value}");

        var sent = accepted.Where(exchange => exchange.Operation is "SendMessage" or "SendMessageBatch")
            .SelectMany(SqsEntries.Accepted, (exchange, entry) => (Entry: entry, Id: SqsEntries.IdOf(exchange, entry)))
            .ToList();
        IsFifo = name.EndsWith(".fifo", StringComparison.Ordinal)
            || (created.Count == 0 && sent.Exists(one => one.Entry["MessageGroupId"] is not null));
        HasDelays = GetNumber("DelaySeconds") > 0 || sent.Exists(one => one.Entry["DelaySeconds"] is not null);
        _sent = sent.ToLookup(one => $"{one.Entry["MessageBody"]}", StringComparer.Ordinal);
        foreach (var (entry, _) in sent)
            _groups[entry] = $"{GroupPrefix}{(IsFifo ? entry["MessageGroupId"] : _groups.Count)}";
        foreach (var message in accepted.SelectMany(SqsEntries.Received))
            _received.TryAdd(message["ReceiptHandle"].Text(), message);
    }

    public string Prefix { get; }

    public string GroupPrefix => $"{Prefix}group ";

    public string IdPrefix => $"{Prefix}id ";

    public bool IsFifo { get; }

    public bool HasDelays { get; }

    public bool IsPartitioned => GetNumber("PartitionCount") > 1;

    public bool DeduplicatesByGroup =>
        IsPartitioned || _attributes.GetValueOrDefault("DeduplicationScope") == "messageGroup";

    public IEnumerable<string> Groups => _groups.Values.Distinct(StringComparer.Ordinal);

    public int? GetNumber(string attribute) =>
        _attributes.TryGetValue(attribute, out var text) ? int.Parse(text, CultureInfo.InvariantCulture) : null;

    public string GroupOfSent(JsonObject entry) => _groups[entry];

    /// <summary>Returns the row name of a received message's group, or an empty string if it was never sent.</summary>
    public string GroupOfReceived(JsonObject message)
    {
        var (id, group) = ((string?)message["MessageId"], message["Attributes"]?["MessageGroupId"]);
        var sends = _sent[message["Body"].Text()]
            .Where(one => group is null || JsonNode.DeepEquals(one.Entry["MessageGroupId"], group))
            .Where(one => (message["MessageAttributes"]?.Members() ?? []).All(attribute =>
                JsonNode.DeepEquals(one.Entry["MessageAttributes"]?[attribute.Key], attribute.Value)))
            .ToList();
        if (id is not null && sends.Exists(one => one.Id == id))
            sends.RemoveAll(one => one.Id != id);
        return sends.Select(one => _groups[one.Entry]).Distinct(StringComparer.Ordinal).ToList() switch
        {
            [] => "",
            [var row] => row,
            _ => throw new NotInModelException("equal bodies that no MessageId tells apart"),
        };
    }

    public JsonObject? FindReceived(string receipt) => _received.GetValueOrDefault(receipt);
}
