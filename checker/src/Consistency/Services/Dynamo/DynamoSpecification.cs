using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>DynamoDB's calls on items. Every read is taken to be strongly consistent.</summary>
internal sealed class DynamoSpecification : IServiceSpecification
{
    public IReadOnlyList<ServiceStep> Parse(ServiceExchange exchange)
    {
        var (request, reply) = (exchange.Request, Normalize(exchange.Reply));
        return
        [
            exchange.Operation switch
            {
                "PutItem" or "UpdateItem" or "DeleteItem" =>
                    Write(exchange.Operation[..^"Item".Length], request, reply),
                "TransactWriteItems" => new DynamoTransaction(request).ToStep(reply),
                "GetItem" => Get(RowToGet(request), reply),
                "TransactGetItems" => GetAll(
                    [.. request["TransactItems"].Elements().Select(item => RowToGet(item.Members()["Get"].Members()))],
                        reply),
                "Query" => Query(new DynamoQuery(request), reply),
                _ => throw new NotSupportedException(),
            },
        ];
    }

    /// <summary>
    /// A reply with its items in canonical form. One that has malformed items stays as it is, and fits nothing.
    /// </summary>
    private static JsonObject? Normalize(JsonObject? reply)
    {
        try
        {
            return reply is null
                ? null
                : new JsonObject(reply.Select(member => KeyValuePair.Create(member.Key, member switch
                {
                    { Value: null } or { Key: "Attributes", Value: JsonObject { Count: 0 } } => null,
                    { Key: "Item" or "Attributes" or "LastEvaluatedKey" } => DynamoValues.Map(member.Value),
                    { Key: "Items" } => new JsonArray([.. member.Value.Elements().Select(DynamoValues.Map)]),
                    { Key: "Responses" } =>
                        new JsonArray([.. member.Value.Elements().Select(one => Normalize(one.Members()))]),
                    _ => member.Value.DeepClone(),
                })));
        }
        catch (Exception e) when (e is FormatException or InvalidOperationException or NotSupportedException
            or OverflowException)
        {
            return reply!.DeepClone().AsObject();
        }
    }

    private static ServiceStep Write(string action, JsonObject request, JsonObject? reply)
    {
        var write = new ItemWrite(action, request);
        var returned = (string?)request["ReturnValues"] ?? "NONE";
        if (returned is not ("NONE" or "ALL_OLD") && action != "Update")
            throw new NotSupportedException();
        return new ServiceStep([write.Row], (rows, _, isAnswered) =>
        {
            var result = write.Run(rows);
            var expected = result.Error is { } error ? ServiceHistory.Error(error) : new JsonObject
            {
                ["Attributes"] = returned switch
                {
                    "ALL_OLD" => result.Old?.DeepClone(),
                    "ALL_NEW" => result.New?.DeepClone(),
                    "UPDATED_OLD" => DynamoRows.Select(result.Old, write.UpdatedAttributes),
                    "UPDATED_NEW" => DynamoRows.Select(result.New, write.UpdatedAttributes),
                    _ => null,
                },
            };
            var next = rows.With(write.Row, DynamoRows.Write(result.New));
            return Transition.Of(isAnswered ? reply : null, (next, expected)) with { EdgeCase = result.EdgeCase };
        })
        {
            IsOverwrite = write.IsBlind && returned == "NONE",
        };
    }

    private static string RowToGet(JsonObject request)
    {
        request.AllowOnly("TableName", "Key", "ConsistentRead");
        return DynamoRows.Name(request, DynamoValues.Map(request["Key"]));
    }

    private static ServiceStep Get(string row, JsonObject? reply) =>
        Read([row], reply, rows => new JsonObject { ["Item"] = DynamoRows.Read(rows[row]) });

    private static ServiceStep GetAll(ImmutableArray<string> names, JsonObject? reply) => Read(names, reply, rows =>
        names.Distinct(StringComparer.Ordinal).Count() < names.Length
            ? ServiceHistory.Error(ItemWrite.Invalid)
            : new JsonObject
            {
                ["Responses"] = new JsonArray([.. names.Select(name =>
                DynamoRows.Read(rows[name]) is { } item ? new JsonObject { ["Item"] = item } : [])]),
            });

    private static ServiceStep Query(DynamoQuery query, JsonObject? reply) =>
        Read([query.Partition], reply, query.Answer);

    private static ServiceStep Read(ImmutableArray<string> scopes, JsonObject? reply, Func<Rows, JsonObject> answer) =>
        new(scopes, (rows, _, isAnswered) =>
            Transition.Of(isAnswered ? reply : null, (rows, answer(rows))))
        { IsReadOnly = true };
}
