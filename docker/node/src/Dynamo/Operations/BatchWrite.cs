using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Values;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>BatchWriteItem. A batch with a bad entry writes nothing, and no entry is left unprocessed.</summary>
internal static class BatchWrite
{
    private const int MaxItems = 25;

    public static Func<WriteView, JsonObject> Read(RequestBody body)
    {
        if (body.Node("RequestItems") is not JsonObject { Count: > 0 } tables)
            throw DynamoException.Validation("missing RequestItems");
        List<ItemWrite> writes =
            [.. tables.SelectMany(table => table.Value!.AsArray(), (table, entry) => ReadEntry(table.Key, entry))];
        if (writes.Count == 0)
            throw DynamoException.Validation("missing write requests");
        if (writes.Count > MaxItems)
            throw DynamoException.Validation("too many items in BatchWriteItem");
        return view =>
        {
            List<ItemChange> changes = writes.ConvertAll(write => write.Prepare(view.Read));
            if (changes.DistinctBy(one => Convert.ToHexString(one.Row), StringComparer.Ordinal).Count() < changes.Count)
                throw DynamoException.Validation("duplicate item in BatchWriteItem");
            changes.ForEach(change => change.Write(view));
            return new JsonObject { ["UnprocessedItems"] = new JsonObject() };
        };
    }

    private static ItemWrite ReadEntry(string table, JsonNode? entry)
    {
        if (entry is not JsonObject { Count: 1 }
            || (entry["PutRequest"] ?? entry["DeleteRequest"])?.DeepClone() is not JsonObject { Count: 1 } members)
            throw DynamoException.Validation("invalid batch write request");
        members["TableName"] = table;
        var body = new RequestBody(members);
        return entry["PutRequest"] is null ? ItemWrite.Delete(body) : ItemWrite.Put(body);
    }
}
