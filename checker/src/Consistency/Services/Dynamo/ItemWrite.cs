using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>A write of one item, alone or in a transaction.</summary>
internal sealed class ItemWrite
{
    public const string ConditionFailed = "ConditionalCheckFailedException", Invalid = "ValidationException";

    private readonly string _action;
    private readonly JsonObject _attributes;
    private readonly Predicate<ConditionInput>? _condition;
    private readonly Dictionary<string, Func<JsonObject, JsonObject?>> _updates;

    /// <param name="action">Put, Update, Delete or ConditionCheck.</param>
    /// <param name="request">Its parameters.</param>
    public ItemWrite(string action, JsonObject request)
    {
        request.AllowOnly(
            "TableName", "Item", "Key", "ConditionExpression", "UpdateExpression", "ExpressionAttributeNames",
            "ExpressionAttributeValues", "ReturnValues");
        _action = action is "Put" or "Update" or "Delete" or "ConditionCheck"
            ? action
            : throw new NotSupportedException();
        _attributes = DynamoValues.Map(request[action == "Put" ? "Item" : "Key"]);
        _condition = request["ConditionExpression"] is { } condition
            ? ConditionParser.Parse(condition.Text(), request)
            : null;
        _updates = UpdateParser.Parse((string?)request["UpdateExpression"] ?? "", request);
        Row = DynamoRows.Name(request, _attributes);
    }

    public string Row { get; }

    public IEnumerable<string> UpdatedAttributes => _updates.Keys;

    public bool IsBlind => _condition is null && _action is "Put" or "Delete";

    public Result Run(Rows rows)
    {
        var old = DynamoRows.Read(rows[Row]);
        var input = new ConditionInput(old ?? []);
        var holds = _condition?.Invoke(input) != false;
        var unchanged =
            new Result(old, old, Error: null, input.ComparedMissing ? "a comparison with a missing attribute" : null);
        try
        {
            return holds ? unchanged with { New = Change(old) } : unchanged with { Error = ConditionFailed };
        }
        catch (Exception e) when (e is InvalidDataException or OverflowException)
        {
            return unchanged with { Error = Invalid };
        }
    }

    private JsonObject? Change(JsonObject? old) => _action switch
    {
        "Put" => _attributes,
        "Update" => Update(old ?? _attributes),
        "Delete" => null,
        _ => old,
    };

    private JsonObject Update(JsonObject old)
    {
        var item = old.DeepClone().AsObject();
        foreach (var (name, update) in _updates)
        {
            if (_attributes.ContainsKey(name))
                throw new InvalidDataException("a key attribute cannot be updated");
            if (update(old) is { } value)
                item[name] = value.DeepClone();
            else
                item.Remove(name);
        }

        return DynamoValues.Map(item);
    }

    /// <summary>The item before and after; they are the same if there is an error.</summary>
    internal sealed record Result(JsonObject? Old, JsonObject? New, string? Error, string? EdgeCase);
}
