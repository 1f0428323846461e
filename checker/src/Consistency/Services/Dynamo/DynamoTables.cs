using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>
/// The DynamoDB tables that a group of requests uses. A table that the group never creates is assumed to exist, unless
/// every reply reports it missing.
/// </summary>
internal sealed class DynamoTables(IReadOnlyList<ServiceExchange> exchanges)
{
    /// <summary>The name prefix of the rows that record whether a table exists.</summary>
    private const string MarkPrefix = "\ntable\n";

    private const string NotFound = "ResourceNotFoundException", InUse = "ResourceInUseException";

    private readonly Dictionary<string, DynamoTable> _tables = new(StringComparer.Ordinal);

    private readonly ILookup<string, ServiceExchange> _uses = exchanges
        .SelectMany(exchange => NamesIn(exchange.Request), (exchange, name) => (exchange, name))
        .ToLookup(use => use.name, use => use.exchange, StringComparer.Ordinal);

    /// <summary>The rows that the requests parsed so far may write.</summary>
    public HashSet<string> Written { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns a transaction's actions, or the request itself if it is not a transaction.</summary>
    public static IEnumerable<JsonObject> PartsOf(JsonObject request) => request["TransactItems"] is JsonArray items
        ? items.OfType<JsonObject>().SelectMany(item => item, (_, action) => action.Value).OfType<JsonObject>()
        : [request];

    public DynamoTable Find(string name)
    {
        if (_tables.TryGetValue(name, out var table))
            return table;
        var definitions = _uses[name].Where(use => use is { Operation: "CreateTable", IsRefused: false }).ToList();
        if (definitions.Exists(other => !JsonNode.DeepEquals(other.Request, definitions[0].Request)))
            throw new NotInModelException("a table that has two definitions");
        return _tables[name] = new DynamoTable(name, definitions.FirstOrDefault()?.Request);
    }

    public DynamoTable Find(JsonObject request) => Find(request["TableName"].Text());

    public ServiceStep Create(JsonObject request, JsonObject? reply)
    {
        var name = request["TableName"].Text();
        if ((string?)reply?[ServiceHistory.ErrorMember] is not (null or InUse))
            throw new NotInModelException("a definition that is refused");
        return new ServiceStep([Find(name).Prefix], (rows, context) => Transition.Of(
            context.Seen(reply),
            Exists(rows, name) ? (rows, ServiceHistory.Error(InUse)) : (Mark(rows, name, 1), new JsonObject())));
    }

    public ServiceStep Delete(JsonObject request, JsonObject? reply)
    {
        var (name, prefix) = (request["TableName"].Text(), Find(request).Prefix);
        return new ServiceStep([prefix], (rows, context) =>
            Transition.Of(context.Seen(reply), (Mark(rows.Without(prefix), name, 0), new JsonObject())));
    }

    /// <summary>Wraps a step so that it expects ResourceNotFoundException if one of its tables is missing.</summary>
    public ServiceStep Require(ServiceExchange exchange, ServiceStep step)
    {
        var names = NamesIn(exchange.Request).ToList();
        names.ForEach(name => Find(name));
        return step with
        {
            Run = (rows, context) => names.TrueForAll(name => Exists(rows, name))
                ? step.Run(rows, context)
                : Transition.Of(context.Seen(exchange.Reply), (rows, ServiceHistory.Error(NotFound))),
        };
    }

    public static IEnumerable<string> NamesIn(JsonObject request) => request["RequestItems"] is JsonObject batch
        ? batch.Select(table => table.Key)
        : PartsOf(request).Select(part => part["TableName"]?.ToString()).OfType<string>();

    private static Rows Mark(Rows rows, string name, OperationValue exists) => rows.With(MarkPrefix + name, exists);

    private bool Exists(Rows rows, string name) => rows[MarkPrefix + name].Integer is { } mark
        ? mark == 1
        : !_tables[name].IsDeclared && _uses[name].Where(use => use.Reply is not null)
            .Select(use => $"{use.Reply![ServiceHistory.ErrorMember]}" != NotFound).DefaultIfEmpty(true).Any(found => found);
}
