using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>
/// The specification of the DynamoDB API. Every read is assumed to be strongly consistent, as it is in elastickv.
/// </summary>
/// <param name="exchanges">All requests of the group, from which table definitions are taken.</param>
internal sealed class DynamoSpecification(IReadOnlyList<ServiceExchange> exchanges) : IServiceSpecification
{
    /// <summary>Marks a reply whose items are not valid.</summary>
    public const string Malformed = "Malformed";

    private const int MaxBatch = 25, MaxTransaction = 100;

    /// <summary>
    /// The largest request size and nesting supported. They lie just below DynamoDB's item limits, which are not
    /// modelled.
    /// </summary>
    private const int MaxBytes = 400_000, MaxDepth = 60;

    private readonly DynamoTables _tables = new(exchanges);

    public IReadOnlyList<ServiceStep> Parse(ServiceExchange exchange)
    {
        var (request, reply) = (exchange.Request, Normalize(exchange.Reply));
        CheckCovered(request, (string?)reply?[ServiceHistory.ErrorMember]);
        if (exchange.Operation == "CreateTable")
            return [_tables.Create(request, reply)];
        try
        {
            if (request["TransactItems"]?.Elements().Count is 0 or > MaxTransaction)
                throw new InvalidDataException("too few or too many actions");
            var steps = exchange.Operation == "BatchWriteItem"
                ? WriteAll(request, reply)
                : [AllowReservedWords(exchange, ParseSingle(exchange.Operation, request, reply))];
            return steps.ConvertAll(step => _tables.Require(exchange, step));
        }
        catch (InvalidDataException)
        {
            // A store that accepts such a write may have changed any row.
            var writes = !exchange.IsRefused && exchange.Operation is not ("GetItem" or "Query" or "Scan");
            var refusal = Read(writes ? [""] : [], reply, _ => ServiceHistory.Error(ItemWrite.Invalid));
            return [refusal with { IsReadOnly = !writes }];
        }
    }

    private static void CheckCovered(JsonObject request, string? error)
    {
        if ((bool?)request["ConsistentRead"] == false)
            throw new NotInModelException("ConsistentRead false");
        if (DepthOf(request) > MaxDepth || Encoding.UTF8.GetByteCount(ServiceHistory.Format(request).Text!) > MaxBytes)
            throw new NotInModelException("so large or deep an item");
        if (error is "ProvisionedThroughputExceededException" or "ThrottlingException" or "RequestLimitExceeded"
            or "TransactionConflictException" or "TransactionInProgressException")
            throw new NotInModelException(error);
    }

    private static int DepthOf(JsonNode? node) => node switch
    {
        JsonObject members => 1 + members.Select(member => DepthOf(member.Value)).DefaultIfEmpty().Max(),
        JsonArray elements => 1 + elements.Select(DepthOf).DefaultIfEmpty().Max(),
        _ => 0,
    };

    private static ServiceStep AllowReservedWords(ServiceExchange exchange, ServiceStep step)
    {
        var words = DynamoTables.PartsOf(exchange.Request).SelectMany(ExpressionScanner.WordsOf);
        if ((string?)exchange.Reply?[ServiceHistory.ErrorMember] != ItemWrite.Invalid
            || !words.Any(ExpressionScanner.MayBeReserved))
            return step;
        return step with
        {
            Run = (rows, context) =>
                step.Run(rows, context) is var usual && context.IsEnabled(DynamoDeviations.ReservedWord)
                    ? new Transition(rows)
                    : usual,
        };
    }

    /// <summary>
    /// Converts a reply's items to canonical form. A reply with invalid items is marked as malformed instead.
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
            or InvalidDataException)
        {
            var marked = reply!.DeepClone().AsObject();
            marked[Malformed] = true;
            return marked;
        }
    }

    private ServiceStep ParseSingle(string operation, JsonObject request, JsonObject? reply) => operation switch
    {
        "PutItem" or "UpdateItem" or "DeleteItem" => Write(operation[..^"Item".Length], request, reply),
        "TransactWriteItems" => new DynamoTransaction(request, _tables).ToStep(reply),
        "GetItem" => Get(RowToGet(request), reply),
        "TransactGetItems" => GetAll(
            [.. request["TransactItems"].Elements().Select(item => RowToGet(item.Members()["Get"].Members()))], reply),
        "Query" or "Scan" =>
            new DynamoQuery(operation == "Scan", request, reply, _tables.Find(request)).ToStep(_tables.Written),
        "DescribeTable" => Read([], reply, _ => []),
        "DeleteTable" => _tables.Delete(request, reply),
        _ => throw new NotSupportedException(),
    };

    /// <summary>Parses BatchWriteItem: validates the whole batch, then returns one step per processed write.</summary>
    private List<ServiceStep> WriteAll(JsonObject request, JsonObject? reply)
    {
        request.AllowOnly("RequestItems");
        var writes = ReadBatch(request["RequestItems"].Members(), reply);
        if (writes.Count is 0 or > MaxBatch
            || writes.DistinctBy(write => write.Scopes[0], StringComparer.Ordinal).Count() < writes.Count)
            throw new InvalidDataException("a batch is empty, is too long or repeats a key");
        if (reply?[ServiceHistory.ErrorMember] is not null)
        {
            return
            [
                new ServiceStep([], (rows, context) =>
                    writes.Select(write => write.Run(rows, context)).MaxBy(one => one.Next.Count)!),
            ];
        }

        var unprocessed = ReadBatch(reply?["UnprocessedItems"]?.Members() ?? [], reply);
        return writes.FindAll(write => !unprocessed.Exists(other => other.Scopes[0] == write.Scopes[0]));
    }

    private List<ServiceStep> ReadBatch(JsonObject tables, JsonObject? reply) =>
    [
        .. tables.SelectMany(table => table.Value.Elements(), (table, entry) =>
        {
            if (entry.Members().ToList() is not [{ Key: "PutRequest" or "DeleteRequest" } action])
                throw new InvalidDataException("an entry is neither a put nor a deletion");
            var request = action.Value.Members().DeepClone().AsObject();
            request.AllowOnly("Item", "Key");
            request["TableName"] = table.Key;
            return Write(action.Key[..^"Request".Length], request, reply);
        }),
    ];

    private ServiceStep Write(string action, JsonObject request, JsonObject? reply)
    {
        var write = new ItemWrite(action, request, _tables);
        var returned = (string?)request["ReturnValues"] ?? "NONE";
        if (returned is not ("NONE" or "ALL_OLD")
            && (action != "Update" || returned is not ("ALL_NEW" or "UPDATED_OLD" or "UPDATED_NEW")))
            throw new InvalidDataException("no such ReturnValues");
        if (request["ReturnValuesOnConditionCheckFailure"] is not null)
            throw new NotInModelException("ReturnValuesOnConditionCheckFailure");
        return new ServiceStep([write.Row], (rows, context) =>
        {
            var result = write.Run(rows, context);
            var expected = result.Error is { } error ? ServiceHistory.Error(error) : new JsonObject
            {
                ["Attributes"] = returned switch
                {
                    "ALL_OLD" => result.Old?.DeepClone(),
                    "ALL_NEW" => result.New?.DeepClone(),
                    "UPDATED_OLD" => DynamoRows.Select(result.Old, write.FindUpdated(result, context)),
                    "UPDATED_NEW" => DynamoRows.Select(result.New, write.FindUpdated(result, context)),
                    _ => null,
                },
            };
            var next = rows.With(write.Row, DynamoRows.Write(result.New));
            return Transition.Of(context.Seen(reply), (next, expected));
        })
        {
            IsOverwrite = write.IsBlind && returned == "NONE",
        };
    }

    private string RowToGet(JsonObject request)
    {
        request.AllowOnly("TableName", "Key", "ConsistentRead");
        var table = _tables.Find(request);
        return table.RowOf(table.Read(request, "Key"));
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

    private static ServiceStep Read(ImmutableArray<string> scopes, JsonObject? reply, Func<Rows, JsonObject> answer) =>
        new(scopes, (rows, context) =>
            Transition.Of(context.Seen(reply), (rows, answer(rows))))
        { IsReadOnly = true };
}
