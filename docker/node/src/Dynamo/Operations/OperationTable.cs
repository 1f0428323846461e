using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>Maps DynamoDB operation names to parsers, which return the request's handler.</summary>
internal static class OperationTable
{
    public static IReadOnlyDictionary<string, Func<RequestBody, Func<ReadView, JsonObject>>> Reads { get; } = new Dictionary<string, Func<RequestBody, Func<ReadView, JsonObject>>>
    {
        ["DescribeTable"] = TableOperations.Describe,
        ["ListTables"] = TableOperations.List,
        ["GetItem"] = ItemOperations.Get,
        ["TransactGetItems"] = TransactionOperations.Get,
        ["Query"] = SearchOperations.Query,
        ["Scan"] = SearchOperations.Scan,
    };

    public static IReadOnlyDictionary<string, Func<RequestBody, Func<WriteView, JsonObject>>> Writes { get; } = new Dictionary<string, Func<RequestBody, Func<WriteView, JsonObject>>>
    {
        ["CreateTable"] = TableOperations.Create,
        ["DeleteTable"] = TableOperations.Delete,
        ["PutItem"] = ItemOperations.Put,
        ["UpdateItem"] = ItemOperations.Update,
        ["DeleteItem"] = ItemOperations.Delete,
        ["BatchWriteItem"] = BatchWrite.Read,
        ["TransactWriteItems"] = TransactionOperations.Write,
    };
}
