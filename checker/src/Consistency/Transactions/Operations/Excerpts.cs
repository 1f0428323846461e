using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// Extracts sub-histories of chosen transactions, removing from their reads the values that omitted transactions wrote.
/// </summary>
internal sealed class Excerpts(KeyIndex index)
{
    private readonly TransactionTable _whole = index.Table;
    private readonly Dictionary<int, Dictionary<long, int>> _writers = [];

    /// <summary>Returns a table of only the given transactions, which keep their history indices.</summary>
    public TransactionTable Of(IReadOnlyCollection<int> transactions)
    {
        var excerpt = new TransactionTable(_whole);
        var known = transactions.ToHashSet();
        var begins = transactions.Select(transaction => (Position: _whole.Rows[transaction].Start, IsEnd: false, Transaction: transaction));
        var ends = transactions.Where(IsOk).Select(transaction => (Position: _whole.Rows[transaction].End, IsEnd: true, Transaction: transaction));
        foreach (var (_, isEnd, transaction) in begins.Concat(ends).Order())
        {
            var row = _whole.Rows[transaction];
            if (!isEnd)
                excerpt.Record(new EventHeader(row.InvokeIndex, row.Process, OperationType.Invoke, _whole.NodeOf(transaction)), StepsOf(transaction, known, excerpt), knowsSteps: true);
            if (isEnd || (row.Outcome != OperationType.Ok && row.CompleteIndex >= 0))
                excerpt.Record(new EventHeader(row.CompleteIndex, row.Process, row.Outcome, _whole.NodeOf(transaction)), [], knowsSteps: false);
        }

        return excerpt;
    }

    /// <summary>Returns the transactions that wrote the values that a transaction read.</summary>
    public IEnumerable<int> WritersFor(int transaction)
    {
        foreach (var step in _whole.StepsOf(transaction).ToArray().Where(step => step.Kind == StepKind.Read))
        {
            foreach (var value in ValuesOf(step))
            {
                if (WritersOf(step.Key).TryGetValue(value, out var writer))
                    yield return writer;
            }
        }
    }

    private bool IsOk(int transaction) => _whole.Rows[transaction].Outcome == OperationType.Ok;

    private long[] ValuesOf(in Step read) =>
        _whole.Model == TransactionModel.ListAppend ? _whole.Lists.Elements(ListRead.Unpack(read.Value)).ToArray() : [read.Value];

    private Step[] StepsOf(int transaction, HashSet<int> known, TransactionTable excerpt) =>
        [.. _whole.StepsOf(transaction).ToArray().Select(step => Copy(step, known, excerpt))];

    private Step Copy(Step step, HashSet<int> known, TransactionTable excerpt)
    {
        var key = excerpt.Keys.OfCode(_whole.Keys.CodeOf(step.Key));
        if (step.Kind != StepKind.Read)
            return step with { Key = key };
        var values = ValuesOf(step);
        var left = Array.FindAll(values, value => IsKnown(step.Key, value, known));
        if (_whole.Model == TransactionModel.ListAppend && excerpt.Lists.AddPart(key, values, left) is { } read)
            return step with { Key = key, Value = read.Pack() };
        return left.Length < values.Length ? new Step { Key = key, Kind = StepKind.UnknownRead } : step with { Key = key };
    }

    /// <summary>
    /// Checks whether a value stays in the excerpt, because it has no writer or its writer is included.
    /// </summary>
    private bool IsKnown(int key, long value, HashSet<int> known) => !WritersOf(key).TryGetValue(value, out var writer) || known.Contains(writer);

    /// <summary>Maps each value of a key to its writer, preferring the last that did not fail.</summary>
    private Dictionary<long, int> WritersOf(int key)
    {
        if (_writers.TryGetValue(key, out var writers))
            return writers;
        _writers.Add(key, writers = []);
        foreach (var step in index.StepsOf(key))
        {
            var transaction = index.TransactionOf[step];
            if (_whole.Steps[step].Kind == StepKind.Write && (_whole.Rows[transaction].Outcome != OperationType.Fail || !writers.ContainsKey(_whole.Steps[step].Value)))
                writers[_whole.Steps[step].Value] = transaction;
        }

        return writers;
    }
}
