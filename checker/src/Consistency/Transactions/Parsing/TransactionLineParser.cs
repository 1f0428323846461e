using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

/// <summary>Parses JSON lines directly into transaction tables. <c>Parse</c> always returns null.</summary>
internal sealed class TransactionLineParser(IndependentTables tables, HistoryFields? fields = null) : ILineParser<Operation>
{
    private readonly TransactionScanner _scanner = new(tables.Keyless);
    private readonly OperationParser _general = new(fields);

    public EventOrder? Order { get; init; }

    public Operation? Parse(ReadOnlySpan<byte> line)
    {
        var scanned = new ScannedLine { Index = Operation.Unnumbered, Process = -1 };
        if (!tables.HasKeys
            && _scanner.TryScan(line, ref scanned)
            && scanned is { Type: { } type, Process: >= 0 }
            && (scanned.HasValue || type != OperationType.Invoke))
        {
            var index = scanned.Index == Operation.Unnumbered ? tables.EventCount : scanned.Index;
            Order?.Take(index, scanned.Time, type);
            tables.Keyless.Record(new EventHeader(index, (int)scanned.Process, type, scanned.Node), _scanner.Steps, scanned.HasValue);
        }
        else if (_general.Parse(line) is { } operation)
        {
            if (operation.Index == Operation.Unnumbered)
                operation = operation with { Index = tables.EventCount };
            Order?.Take(operation.Index, operation.Time, operation.Type);
            tables.Add(operation);
        }

        return null;
    }
}
