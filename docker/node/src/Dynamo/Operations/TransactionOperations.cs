using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Dynamo.Values;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>Implements the atomic operations TransactGetItems and TransactWriteItems.</summary>
internal static class TransactionOperations
{
    private const int MaxItems = 100;
    private const string RepeatedItem = "Transaction request cannot include multiple operations on one item";
    private const ulong TokenMilliseconds = 10 * 60 * 1000;
    private const int LogicalBits = 16;

    public static Func<ReadView, JsonObject> Get(RequestBody body)
    {
        ImmutableArray<Func<ReadView, JsonObject>> reads = [.. Items(body).Select(item => Only(item, ("Get", ItemOperations.Read)))];
        JsonNode[] gets = [.. body.Node("TransactItems")!.AsArray().Select(item => item!["Get"]!)];
        if (gets.Where((get, i) => gets[..i].Any(earlier => IsSameItem(get, earlier))).Any())
            throw DynamoException.Validation(RepeatedItem);
        return view => new JsonObject { ["Responses"] = new JsonArray([.. reads.Select(read => read(view))]) };
    }

    public static Func<WriteView, JsonObject> Write(RequestBody body)
    {
        ImmutableArray<ItemWrite> writes =
        [
            .. Items(body).Select(item => Only(item, ("Put", ItemWrite.Put), ("Update", ItemWrite.Modify), ("Delete", ItemWrite.Delete), ("ConditionCheck", ItemWrite.Check))),
        ];
        string? token = body.TextOrNull("ClientRequestToken");
        byte[] digest = SHA256.HashData(Json.Bytes(body.Node("TransactItems")!).Span);
        return view =>
        {
            byte[] row = [.. "!ddb|token|"u8, .. Encoding.UTF8.GetBytes(token ?? "")];
            if (token is not null && view.Read.Get(row) is { } known)
                return known.AsSpan().SequenceEqual(digest) ? [] : throw DynamoException.TokenReused();
            foreach (ItemChange change in Prepare(view.Read, writes))
                change.Write(view);
            if (token is not null)
                view.Store.Put(row, digest, view.Now + (TokenMilliseconds << LogicalBits));
            return [];
        };
    }

    private static List<ItemChange> Prepare(ReadView view, ImmutableArray<ItemWrite> writes)
    {
        var changes = new List<ItemChange>();
        var reasons = new JsonArray();
        foreach (ItemWrite write in writes)
        {
            try
            {
                changes.Add(write.Prepare(view));
                reasons.Add((JsonNode)new JsonObject { ["Code"] = "None" });
            }
            catch (DynamoException e)
            {
                string code = e.ToJson()["__type"]!.GetValue<string>().Split('#')[1].Replace("Exception", "", StringComparison.Ordinal);
                if (code == "ResourceNotFound")
                    throw;
                reasons.Add((JsonNode)new JsonObject { ["Code"] = code == "Validation" ? "ValidationError" : code, ["Message"] = e.Message });
            }
        }

        if (changes.Count < writes.Length)
            throw DynamoException.Canceled(reasons);
        return changes.DistinctBy(change => Convert.ToHexString(change.Row)).Count() == changes.Count
            ? changes
            : throw DynamoException.Validation(RepeatedItem);
    }

    private static bool IsSameItem(JsonNode one, JsonNode other) =>
        JsonNode.DeepEquals(one["TableName"], other["TableName"])
        && JsonNode.DeepEquals(AttributeValue.Map(one["Key"]), AttributeValue.Map(other["Key"]));

    private static ImmutableArray<RequestBody> Items(RequestBody body) =>
        body.Parts("TransactItems") is { Length: <= MaxItems } items ? items : throw DynamoException.Validation($"TransactItems must have length less than or equal to {MaxItems}");

    /// <summary>Reads the one operation of a transaction's item.</summary>
    private static T Only<T>(RequestBody item, params ReadOnlySpan<(string Name, Func<RequestBody, T> Read)> operations)
    {
        foreach ((string name, Func<RequestBody, T> read) in operations)
        {
            if (item.Part(name) is not { } part)
                continue;
            T operation = read(part);
            part.RequireNothingElse();
            item.RequireNothingElse();
            return operation;
        }

        throw DynamoException.Validation("a TransactItem holds no operation that this node knows");
    }
}
