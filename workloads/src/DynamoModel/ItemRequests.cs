using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>
/// Generates random DynamoDB requests on a partition's three items. Edge cases, such as duplicate items or missing
/// attributes, occur only on partitions private to one client.
/// </summary>
internal sealed class ItemRequests
{
    private const int Items = 3;

    private static readonly string[] Actions = ["Put", "Update", "Update", "Delete", "ConditionCheck"];
    private static readonly (string Name, string Type)[] Typed = [("n", "N"), ("s", "S"), ("l", "L"), ("t", "SS")];

    private readonly SeededRandom _random;
    private readonly ItemValues _values;
    private readonly string _partition;
    private int _canaries;
    private int _tokens;

    public ItemRequests(WorkloadTools tools, OperationSlot slot, string partition)
    {
        (_random, _partition) = (tools.Random, partition);
        _values = new ItemValues(_random, () => tools.Value(slot, _canaries++));
    }

    public bool IsPrivate { get; init; }

    public static Request QueryAll(string partition) => new("Query", new JsonObject
    {
        ["TableName"] = DynamoApi.Table,
        ["KeyConditionExpression"] = "pk = :a",
        ["ExpressionAttributeValues"] = new JsonObject { [":a"] = ItemValues.Of("S", partition) },
        ["ConsistentRead"] = true,
    });

    public Request Read() => _random.Next(3) switch
    {
        0 => new Request("GetItem", With(Address(SortKey()), "ConsistentRead", true)),
        1 => new Request("TransactGetItems", Transaction(key => new JsonObject { ["Get"] = Address(key) })),
        _ => Query(),
    };

    public Request Write() => _random.Next(10) switch
    {
        < 2 => Single("Put", "ALL_OLD"),
        < 3 => Single("Delete", "ALL_OLD"),
        < 6 => Single("Update", _random.Pick<string>(["ALL_OLD", "ALL_NEW", "UPDATED_OLD", "UPDATED_NEW"])),
        _ => TransactWrite(),
    };

    public Request Put() => PutOf(Item(SortKey()));

    public Request PutAllTypes()
    {
        var item = Key(SortKey());
        foreach (var type in ItemValues.Types)
            item[$"of{type}"] = _values.Draw(type);
        return PutOf(item);
    }

    private static Request PutOf(JsonObject item) =>
        new("PutItem", new JsonObject { ["TableName"] = DynamoApi.Table, ["Item"] = item });

    private static JsonObject With(JsonObject request, string name, JsonNode value)
    {
        request[name] = value;
        return request;
    }

    private int SortKey() => 1 + _random.Next(Items);

    private JsonObject Key(int sortKey) =>
        new() { ["pk"] = ItemValues.Of("S", _partition), ["sk"] = ItemValues.Number(sortKey) };

    private JsonObject Address(int sortKey) => new() { ["TableName"] = DynamoApi.Table, ["Key"] = Key(sortKey) };

    private JsonObject Item(int sortKey)
    {
        var item = With(Key(sortKey), "v", _values.Any());
        foreach (var (name, type) in Typed.Where(_ => _random.NextBoolean()))
            item[name] = _values.Draw(type);
        return item;
    }

    private Request Query()
    {
        var request = new JsonObject { ["TableName"] = DynamoApi.Table, ["ConsistentRead"] = true };
        var range = _random.Next(3);
        request["KeyConditionExpression"] =
            new ItemExpressions(_random, _values, request).KeyCondition(_partition, range == 0 ? SortKey() : null);
        if (range == 1)
            request["ExclusiveStartKey"] = Key(SortKey());
        if (_random.Next(3) == 0)
            request["ScanIndexForward"] = false;
        if (_random.Next(3) == 0)
            request["Limit"] = 1 + _random.Next(2);
        return new Request("Query", request);
    }

    private Request Single(string action, string returned)
    {
        var request = Action(action, SortKey(), changesAll: returned.StartsWith("UPDATED", StringComparison.Ordinal));
        return new Request(
            $"{action}Item", _random.NextBoolean() ? With(request, "ReturnValues", returned) : request);
    }

    private Request TransactWrite()
    {
        var request = Transaction(key =>
        {
            var action = _random.Pick(Actions);
            return new JsonObject { [action] = Action(action, key, changesAll: false) };
        });
        if (IsPrivate)
            request["ClientRequestToken"] = FormattableString.Invariant($"{_partition}.{_tokens++}");
        return new Request("TransactWriteItems", request);
    }

    private JsonObject Transaction(Func<int, JsonObject> part)
    {
        var keys = Enumerable.Range(0, 2 + _random.Next(2)).Select(_ => SortKey());
        var mayRepeat = IsPrivate && _random.Next(4) == 0;
        return new JsonObject
        {
            ["TransactItems"] =
            new JsonArray([.. (mayRepeat ? keys : keys.Distinct()).Select(part)])
        };
    }

    private JsonObject Action(string action, int sortKey, bool changesAll)
    {
        var request = action == "Put" ? PutOf(Item(sortKey)).ParseJson() : Address(sortKey);
        var expressions = new ItemExpressions(_random, _values, request);
        if (action == "Update")
            request["UpdateExpression"] = changesAll ? expressions.ChangingUpdate() : expressions.Update();
        if (action == "ConditionCheck" || _random.Next(3) == 0)
            request["ConditionExpression"] = expressions.Condition(hasEdgeCases: IsPrivate);
        return request;
    }
}
