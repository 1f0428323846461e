using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>
/// Generates random DynamoDB requests on one partition of an indexed table. The index key is <c>g</c> (the partition
/// name) and <c>r</c> (a canary); <c>v</c> holds a non-key canary.
/// </summary>
internal sealed class TableRequests(WorkloadTools tools, OperationSlot slot, string table, string partition)
{
    /// <summary>The secondary index's name, from which the model derives its key attributes.</summary>
    private const string Index = "g-r-index";

    /// <summary>The items' sort keys, chosen so that numeric and string order differ.</summary>
    private static readonly int[] SortKeys = [1, 2, 10];

    private int _canaries;

    public static Request Create(string table, string projection) => new("CreateTable", JsonNode.Parse($$"""
        {
          "TableName": "{{table}}",
          "BillingMode": "PAY_PER_REQUEST",
          "KeySchema": [{ "AttributeName": "pk", "KeyType": "HASH" }, { "AttributeName": "sk", "KeyType": "RANGE" }],
          "AttributeDefinitions": [
            { "AttributeName": "pk", "AttributeType": "S" }, { "AttributeName": "sk", "AttributeType": "N" },
            { "AttributeName": "g", "AttributeType": "S" }, { "AttributeName": "r", "AttributeType": "S" }
          ],
          "GlobalSecondaryIndexes": [{
            "IndexName": "{{Index}}",
            "KeySchema": [{ "AttributeName": "g", "KeyType": "HASH" }, { "AttributeName": "r", "KeyType": "RANGE" }],
            "Projection": { "ProjectionType": "{{projection}}" }
          }]
        }
        """)!.AsObject());

    public static Request QueryAll(string table, string partition, bool byIndex) => new("Query", new JsonObject
    {
        ["TableName"] = table,
        [byIndex ? "IndexName" : "ConsistentRead"] = byIndex ? Index : (JsonNode)true,
        ["KeyConditionExpression"] = byIndex ? "g = :a" : "pk = :a",
        ["ExpressionAttributeValues"] = new JsonObject { [":a"] = ItemValues.Of("S", partition) },
    });

    public Request Query()
    {
        var query = QueryAll(table, partition, byIndex: tools.Random.Next(4) > 0);
        if (tools.Random.Next(3) == 0)
            query = query.With("ScanIndexForward", false);
        return tools.Random.Next(3) == 0 ? query.With("Limit", 1 + tools.Random.Next(2)) : query;
    }

    public Request Put() => On("PutItem", new() { ["Item"] = Item(tools.Random.Pick(SortKeys)) });

    public Request Write() => tools.Random.Next(8) switch
    {
        < 2 => Put(),
        < 4 => Update("SET g = :g, r = :r", new() { [":g"] = ItemValues.Of("S", partition), [":r"] = Canary() }),
        4 => Update("SET v = :v REMOVE r", new() { [":v"] = Canary() }),
        5 => On("DeleteItem", new() { ["Key"] = Key(tools.Random.Pick(SortKeys)) }),
        _ => Batch(SortKeys.Except([tools.Random.Pick(SortKeys)]), mayDelete: true),
    };

    /// <summary>
    /// Generates requests that create, use and delete a private table, sometimes recreating it under the same name.
    /// </summary>
    public List<Request> UseOwnTable()
    {
        var create = Create(table, tools.Random.NextBoolean() ? "ALL" : "KEYS_ONLY");
        var uses = tools.Random.NextBoolean()
            ? ChangeAndScan()
            : [.. ReadInPages(), On("DeleteTable", []), create, .. ScanBoth()];
        return [create, .. uses, On("DeleteTable", [])];
    }

    private List<Request> ChangeAndScan() =>
    [
        Batch(SortKeys, mayDelete: false),
        On("Scan", new() { ["Limit"] = 1, ["ExclusiveStartKey"] = Key(tools.Random.Pick(SortKeys)) }),
        Update("SET n = n - :a", new() { [":a"] = ItemValues.Number(tools.Random.Next(3) - 1) }),
        On("Scan", new() { ["Segment"] = 0, ["TotalSegments"] = 2 }),
        On("Scan", new() { ["Segment"] = 1, ["TotalSegments"] = 2 }),
        Batch([tools.Random.Pick(SortKeys), tools.Random.Pick(SortKeys)], mayDelete: true),
        On("Scan", new() { ["ConsistentRead"] = true }),
        Write(),
        On("Scan", new() { ["IndexName"] = Index }),
        Query(),
    ];

    /// <summary>
    /// Generates paginated reads over items with duplicate index keys, so that a page can end between equal keys.
    /// </summary>
    private IEnumerable<Request> ReadInPages()
    {
        foreach (var item in SortKeys.Select(Item))
        {
            item["r"] = ItemValues.Of("S", tools.Random.NextBoolean() ? "x" : "y");
            yield return On("PutItem", new() { ["Item"] = item });
        }

        foreach (var read in (Request[])[Query(), Query(), Filtered(), .. ScanBoth()])
            yield return read.With("Limit", value: null).With(Paging.PageSize, 1 + tools.Random.Next(2));

        var (option, value) = tools.Random.Pick<(string, JsonNode)>(
            [("Select", "COUNT"), ("ProjectionExpression", "sk, v"), ("Limit", 2)]);
        yield return Filtered().With(option, value);
    }

    private Request[] ScanBoth() => [On("Scan", []), On("Scan", new() { ["IndexName"] = Index })];

    private Request Filtered()
    {
        var query = QueryAll(table, partition, byIndex: false).ParseJson();
        query["FilterExpression"] = "r = :b";
        query["ExpressionAttributeValues"]![":b"] = ItemValues.Of("S", "x");
        return new Request("Query", query);
    }

    private Request On(string operation, JsonObject body)
    {
        body.Insert(0, "TableName", table);
        return new Request(operation, body);
    }

    private Request Update(string expression, JsonObject values) => On("UpdateItem", new()
    {
        ["Key"] = Key(tools.Random.Pick(SortKeys)),
        ["UpdateExpression"] = expression,
        ["ExpressionAttributeValues"] = values,
    });

    private Request Batch(IEnumerable<int> keys, bool mayDelete)
    {
        var entries = keys.Select(key => mayDelete && tools.Random.Next(3) == 0
            ? new JsonObject { ["DeleteRequest"] = new JsonObject { ["Key"] = Key(key) } }
            : new JsonObject { ["PutRequest"] = new JsonObject { ["Item"] = Item(key) } });
        var tables = new JsonObject { [table] = new JsonArray([.. entries]) };
        return new Request("BatchWriteItem", new JsonObject { ["RequestItems"] = tables });
    }

    private JsonObject Canary() => ItemValues.Of("S", tools.Value(slot, _canaries++));

    private JsonObject Key(int sortKey) =>
        new() { ["pk"] = ItemValues.Of("S", partition), ["sk"] = ItemValues.Number(sortKey) };

    private JsonObject Item(int sortKey)
    {
        var item = Key(sortKey);
        (item["g"], item["n"], item["v"]) = (ItemValues.Of("S", partition), ItemValues.Number(1), Canary());
        if (tools.Random.Next(5) > 0)
            item["r"] = Canary();
        return item;
    }
}
