using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Dynamo.Expressions;
using Elastickv.Node.Dynamo.Tables;
using Elastickv.Node.Dynamo.Values;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Operations;

internal sealed class ItemWrite
{
    /// <summary>The maximum item size, measured as JSON.</summary>
    private const int MaxItemBytes = 400 * 1024;

    private readonly string _table;
    private readonly Condition? _condition;
    private readonly JsonObject _attributes;
    private readonly bool _isWholeItem;
    private readonly Func<JsonObject?, JsonObject?> _change;

    private ItemWrite(RequestBody body, JsonObject attributes, bool isWholeItem, Func<JsonObject?, JsonObject?> change)
    {
        (_table, _attributes, _isWholeItem, _change) = (body.Text("TableName"), attributes, isWholeItem, change);
        _condition = body.Condition("ConditionExpression");
    }

    public Update? Update { get; private init; }

    public static ItemWrite Put(RequestBody body)
    {
        JsonObject item = body.Attributes("Item");
        return new ItemWrite(body, item, isWholeItem: true, _ => item);
    }

    public static ItemWrite Delete(RequestBody body) => new(body, body.Attributes("Key"), isWholeItem: false, _ => null);

    public static ItemWrite Check(RequestBody body) => new(body, body.Attributes("Key"), isWholeItem: false, old => old);

    public static ItemWrite Modify(RequestBody body)
    {
        JsonObject key = body.Attributes("Key");
        Update? update = body.Update("UpdateExpression");
        return new ItemWrite(body, key, isWholeItem: false, old => update is null ? old ?? key : update.Apply(old ?? key)) { Update = update };
    }

    /// <summary>Evaluates the condition and computes the new item, without writing it.</summary>
    /// <exception cref="DynamoException">The condition failed or the write is invalid.</exception>
    public ItemChange Prepare(ReadView view)
    {
        TableDefinition table = TableRows.Find(view, _table);
        byte[] row = TableRows.ItemKey(table, _isWholeItem ? _attributes : table.RequireKey(_attributes));
        if (Update?.Paths.FirstOrDefault(path => table.Keys.Contains(path.Attribute)) is { } key)
            throw DynamoException.Validation($"One or more parameter values were invalid: Cannot update attribute {key.Attribute}. This attribute is part of the key");
        JsonObject? old = TableRows.Item(view, row);
        if (_condition?.Holds(old ?? []) == false)
            throw DynamoException.ConditionFailed();
        JsonObject? changed = _change(old);
        if (changed is not null && !ReferenceEquals(changed, old) && Json.Bytes(changed).Length > MaxItemBytes)
            throw DynamoException.Validation("Item size has exceeded the maximum allowed size");
        foreach (string indexKey in table.IndexKeys.Where(name => changed?[name] is not null))
            table.KeyValue(changed!, indexKey);
        return new ItemChange(row, old, changed);
    }
}
