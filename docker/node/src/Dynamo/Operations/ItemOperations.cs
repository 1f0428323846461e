using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Expressions;
using Elastickv.Node.Dynamo.Tables;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>GetItem, PutItem, UpdateItem and DeleteItem.</summary>
internal static class ItemOperations
{
    public static Func<ReadView, JsonObject> Get(RequestBody body)
    {
        // Every read is linearizable, so the flag is ignored.
        _ = body.Flag("ConsistentRead", otherwise: false);
        return Read(body);
    }

    /// <summary>Parses a single-item read. Its response is empty if the item is missing.</summary>
    public static Func<ReadView, JsonObject> Read(RequestBody body)
    {
        string name = body.Text("TableName");
        JsonObject key = body.Attributes("Key");
        ImmutableArray<DocumentPath>? projection = body.Projection();
        return view =>
        {
            TableDefinition table = TableRows.Find(view, name);
            return Member("Item", TableRows.Item(view, TableRows.ItemKey(table, table.RequireKey(key))), projection);
        };
    }

    public static Func<WriteView, JsonObject> Put(RequestBody body) => Write(ItemWrite.Put(body), body.Choice("ReturnValues", "NONE", "ALL_OLD"));

    public static Func<WriteView, JsonObject> Delete(RequestBody body) => Write(ItemWrite.Delete(body), body.Choice("ReturnValues", "NONE", "ALL_OLD"));

    public static Func<WriteView, JsonObject> Update(RequestBody body) =>
        Write(ItemWrite.Modify(body), body.Choice("ReturnValues", "NONE", "ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATED_NEW"));

    private static Func<WriteView, JsonObject> Write(ItemWrite write, string returned) => view =>
    {
        ItemChange change = write.Prepare(view.Read);
        change.Write(view);
        IEnumerable<DocumentPath>? changed = returned.StartsWith("UPDATED", StringComparison.Ordinal) ? write.Update?.Paths ?? [] : null;
        return returned == "NONE" ? [] : Member("Attributes", returned.EndsWith("OLD", StringComparison.Ordinal) ? change.Old : change.New, changed);
    };

    private static JsonObject Member(string name, JsonObject? item, IEnumerable<DocumentPath>? paths) =>
        item is null ? [] : new JsonObject { [name] = Projection.Of(item, paths) };
}
