using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>
/// Runs a list-append transaction on DynamoDB with optimistic locking: reads all its lists atomically, then appends
/// only if none has changed length.
/// </summary>
internal sealed class OptimisticClient(IServiceApi api) : IClient
{
    public const string Get = "TransactGetItems", Write = "TransactWriteItems";

    /// <summary>
    /// The maximum attempts per transaction. Retrying is safe because a cancelled transaction has no effect.
    /// </summary>
    private const int Attempts = 3;

    public bool IsUsable => api.IsUsable;

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            if (await TryAsync(invocation.Value, cancellationToken) is { } completion)
                return completion;
        }

        return Completion.Failed(Failure.Aborted, invocation.Value, "TransactionCanceledException: write conflict");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static JsonObject Address(string key) => new()
    {
        ["TableName"] = DynamoApi.Table,
        ["Key"] = new JsonObject { ["pk"] = ItemValues.Of("S", key), ["sk"] = ItemValues.Number(0) },
    };

    private static JsonNode? Member(JsonNode? node, string name) => (node as JsonObject)?[name];

    private static List<string> ListIn(JsonNode? response) =>
        [.. (Member(Member(Member(response, "Item"), "l"), "L") as JsonArray ?? [])
            .Select(one => $"{Member(one, "S")}")];

    private static JsonObject Guard(string key, List<string> list, int seen)
    {
        var (action, values) = (Address(key), new JsonObject());
        action["ConditionExpression"] =
            seen == 0 ? "attribute_not_exists(pk)" : "attribute_exists(l) AND (size(l) = :n)";
        if (seen > 0)
            values[":n"] = ItemValues.Number(seen);
        if (list.Count > seen)
        {
            action["UpdateExpression"] = seen == 0 ? "SET l = :a" : "SET l = list_append(l, :a)";
            values[":a"] =
                ItemValues.Of("L", new JsonArray([.. list.Skip(seen).Select(one => ItemValues.Of("S", one))]));
        }

        if (values.Count > 0)
            action["ExpressionAttributeValues"] = values;
        return new JsonObject { [list.Count > seen ? "Update" : "ConditionCheck"] = action };
    }

    /// <summary>
    /// Applies one read or append to the client's copy of a list. Returns the operation, with a read's result filled
    /// in.
    /// </summary>
    private static OperationValue Apply(OperationValue step, List<string> list)
    {
        if (ReadingCalls.IsRead(step))
            return OperationValue.Of(
                step[0], step[1], OperationValue.Of([.. list.Select(one => OperationValue.Of(one))]));
        list.Add(step[2].Text!);
        return step;
    }

    /// <summary>Makes one read-then-conditional-write attempt. Returns null if a condition failed.</summary>
    private async Task<Completion?> TryAsync(OperationValue value, CancellationToken cancellationToken)
    {
        var steps = value.Items!.Value;
        var keys = steps.Select(step => step[1].Text!).Distinct(StringComparer.Ordinal).ToList();
        var read =
            await AskAsync(Get, keys.Select(key => new JsonObject { ["Get"] = Address(key) }), cancellationToken);
        if (read.Reply?["Responses"] is not JsonArray responses || responses.Count != keys.Count)
            return Completion.Failed(
                read.Error is null ? Failure.WrongReply : read.Failure,
                value,
                read.Error ?? $"{Get} returned {read.Reply?.ToJsonString()}");

        var lists = responses.Select(ListIn).ToList();
        var seen = lists.ConvertAll(list => list.Count);
        var result = OperationValue.Of([.. steps.Select(step => Apply(step, lists[keys.IndexOf(step[1].Text!)]))]);
        if (steps.All(step => ReadingCalls.IsRead(step)))
            return new Completion(OperationType.Ok, result);
        var write = await AskAsync(Write, keys.Select((key, at) => Guard(key, lists[at], seen[at])), cancellationToken);
        return (string?)write.Reply?[ServiceHistory.ErrorMember] switch
        {
            null => write.Complete(write.Reply is null ? value : result),
            "TransactionCanceledException" => null,
            var error => Completion.Failed(Failure.NodeError, value, error),
        };
    }

    private Task<ServiceAnswer> AskAsync(
        string name, IEnumerable<JsonObject> items, CancellationToken cancellationToken)
    {
        var body = new JsonObject { ["TransactItems"] = new JsonArray([.. items]) };
        return api.AskAsync(new Request(name, body), isRead: name == Get, cancellationToken);
    }
}
