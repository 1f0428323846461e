using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>One page of a Query without a filter. Its key condition begins with the partition key.</summary>
internal sealed class DynamoQuery
{
    private readonly Predicate<ConditionInput> _condition;
    private readonly JsonObject? _start;
    private readonly int _direction;
    private readonly int _limit;

    public DynamoQuery(JsonObject request)
    {
        request.AllowOnly(
            "TableName", "KeyConditionExpression", "ExpressionAttributeNames", "ExpressionAttributeValues",
            "ScanIndexForward", "Limit", "ExclusiveStartKey", "ConsistentRead");
        var text = request["KeyConditionExpression"].Text();
        var words = new ExpressionScanner(text, request);
        Partition = words.Attribute() == DynamoRows.PartitionKey && words.Accept("=")
            ? DynamoRows.Partition(request, words.Operand()([]))
            : throw new NotSupportedException();
        _condition = ConditionParser.Parse(text, request);
        _start = request["ExclusiveStartKey"] is { } start ? DynamoValues.Map(start) : null;
        _direction = (bool?)request["ScanIndexForward"] == false ? -1 : 1;
        _limit = ((int?)request["Limit"] ?? int.MaxValue) is > 0 and var limit
            ? limit
            : throw new NotSupportedException();
    }

    /// <summary>The prefix of the rows that it reads.</summary>
    public string Partition { get; }

    /// <summary>A full page that no item follows may or may not say where it ended.</summary>
    public JsonObject Answer(Rows rows)
    {
        var found = rows.Under(Partition)
            .Select(row => DynamoRows.Read(row.Value)!)
            .Where(item => _condition(new ConditionInput(item)) && (_start is null || Compare(item, _start) > 0))
            .Order(Comparer<JsonObject>.Create(Compare))
            .ToList();
        var reply = new JsonObject { ["Items"] = new JsonArray([.. found.Take(_limit)]) };
        if (found.Count != _limit)
        {
            reply["LastEvaluatedKey"] = DynamoRows.Select(
                found.Count > _limit ? found[_limit - 1] : null, DynamoRows.PartitionKey, DynamoRows.SortKey);
        }

        return reply;
    }

    private int Compare(JsonObject one, JsonObject other) =>
        _direction * DynamoValues.Compare((JsonObject?)one[DynamoRows.SortKey], (JsonObject?)other[DynamoRows.SortKey])
            ?? 0;
}
