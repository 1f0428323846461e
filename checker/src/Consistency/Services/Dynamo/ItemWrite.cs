using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>A write of one item, alone or in a transaction.</summary>
internal sealed class ItemWrite
{
    public const string ConditionFailed = "ConditionalCheckFailedException", Invalid = "ValidationException";

    private readonly string _action;
    private readonly DynamoTable _table;
    private readonly JsonObject _attributes;
    private readonly Predicate<ConditionInput>? _condition;
    private readonly Dictionary<string, Func<ConditionInput, JsonObject?>> _updates;

    /// <param name="action">Put, Update, Delete or ConditionCheck.</param>
    public ItemWrite(string action, JsonObject request, DynamoTables tables)
    {
        request.AllowOnly(
            "TableName", "Item", "Key", "ConditionExpression", "UpdateExpression", "ExpressionAttributeNames",
            "ExpressionAttributeValues", "ReturnValues", "ReturnValuesOnConditionCheckFailure");
        if (action != "Update" && request["UpdateExpression"] is not null)
            throw new NotInModelException("UpdateExpression");
        ExpressionScanner.CheckPlaceholders(request);
        _action = action is "Put" or "Update" or "Delete" or "ConditionCheck"
            ? action
            : throw new NotInModelException(action);
        _table = tables.Find(request);
        _attributes = _table.Read(request, action == "Put" ? "Item" : "Key");
        _condition = request["ConditionExpression"] is { } condition
            ? ConditionParser.Parse(condition.Text(), request)
            : null;
        _updates = UpdateParser.Parse((string?)request["UpdateExpression"] ?? "", request);
        Row = _table.RowOf(_attributes);
        tables.Written.Add(Row);
    }

    public string Row { get; }

    public bool IsBlind => _condition is null && _action is "Put" or "Delete";

    public Result Run(Rows rows, StepContext context)
    {
        var old = DynamoRows.Read(rows[Row]);
        if (_condition?.Invoke(new ConditionInput(old ?? [], context)) == false)
            return new Result(old, old, ConditionFailed);
        try
        {
            var item = _action switch
            {
                "Put" => _attributes,
                "Update" => Update(old, context),
                "Delete" => null,
                _ => old,
            };
            _table.CheckIndexKeys(item ?? [], context);
            return new Result(old, item, Error: null);
        }
        catch (InvalidDataException)
        {
            return new Result(old, old, Invalid);
        }
    }

    /// <summary>The attributes that <c>UPDATED_OLD</c> and <c>UPDATED_NEW</c> return.</summary>
    public IEnumerable<string> FindUpdated(Result result, StepContext context) =>
        context.IsEnabled(DynamoDeviations.DifferenceReturned)
            ? _updates.Keys.Concat(_table.Keys)
                .Where(name => !JsonNode.DeepEquals(result.Old?[name], result.New?[name]))
            : _updates.Keys;

    private JsonObject? Update(JsonObject? old, StepContext context)
    {
        var input = new ConditionInput(old ?? _attributes, context);
        var item = input.Item.DeepClone().AsObject();
        foreach (var (name, update) in _updates)
        {
            if (_attributes.ContainsKey(name))
                throw new InvalidDataException("a key attribute cannot be updated");
            if (update(input) is { } value)
                item[name] = value.DeepClone();
            else
                item.Remove(name);
        }

        var onlyRemoves = old is null && _updates.Count > 0 && item.Count == _attributes.Count;
        return onlyRemoves && context.IsEnabled(DynamoDeviations.NothingCreated) ? null : DynamoValues.Map(item);
    }

    /// <summary>The item before and after a write, which are the same on an error.</summary>
    internal sealed record Result(JsonObject? Old, JsonObject? New, string? Error);
}
