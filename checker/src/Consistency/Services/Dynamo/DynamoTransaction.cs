using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>Models TransactWriteItems, which is atomic and idempotent per <c>ClientRequestToken</c>.</summary>
internal sealed class DynamoTransaction
{
    private const string Cancelled = "TransactionCanceledException";
    private const long TokenLifetime = 10 * 60 * 1000;

    private readonly List<ItemWrite> _writes;
    private readonly OperationValue _text;
    private readonly string? _tokenRow;

    public DynamoTransaction(JsonObject request, DynamoTables tables)
    {
        request.AllowOnly("TransactItems", "ClientRequestToken");
        _writes = [.. request["TransactItems"].Elements()
            .Select(item => item.Members().Single())
            .Select(action => new ItemWrite(action.Key, action.Value.Members(), tables))];
        _text = ServiceHistory.Format(request);
        _tokenRow = request["ClientRequestToken"] is { } token ? $"\ntoken\n{token.Text()}\n" : null;
    }

    public ServiceStep ToStep(JsonObject? reply) => new(
        [.. _writes.Select(write => write.Row).Append(_tokenRow).OfType<string>()],
        (rows, context) => Transition.Of(context.Seen(reply), Run(rows, context)));

    private List<(Rows, JsonObject)> Run(Rows rows, StepContext context)
    {
        var executed = Execute(rows, context.Now, _writes.ConvertAll(write => write.Run(rows, context)));
        if (_tokenRow is null || rows[_tokenRow] is not { IsNil: false } token
            || context.IsEnabled(DynamoDeviations.TokenIgnored))
            return executed;

        (Rows, JsonObject) ignored =
            (rows, token[0] == _text ? [] : ServiceHistory.Error("IdempotentParameterMismatchException"));
        return context.Now.Latest < token[1].Integer ? [ignored] : [ignored, .. executed];
    }

    /// <summary>
    /// Returns the allowed outcomes: all writes applied, or an error. An invalid transaction may fail with either a
    /// validation or a cancellation error.
    /// </summary>
    private List<(Rows, JsonObject)> Execute(Rows rows, TimeRange now, List<ItemWrite.Result> results)
    {
        var outcomes = new List<(Rows, JsonObject)>();
        if (_writes.DistinctBy(write => write.Row).Count() < _writes.Count
            || results.Exists(one => one.Error == ItemWrite.Invalid))
            outcomes.Add((rows, ServiceHistory.Error(ItemWrite.Invalid)));
        if (results.Exists(result => result.Error is not null))
            outcomes.Add((rows, ServiceHistory.Error(Cancelled)));
        if (outcomes.Count > 0)
            return outcomes;

        foreach (var (write, result) in _writes.Zip(results))
            rows = rows.With(write.Row, DynamoRows.Write(result.New));
        return [(_tokenRow is null
            ? rows
            : rows.With(_tokenRow, OperationValue.Of(_text, now.Earliest + TokenLifetime)), [])];
    }
}
