using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

/// <summary>Explains the edges of <see cref="AppendEdges"/> by the appends and reads that caused them.</summary>
internal sealed class AppendProof(KeyIndex index, StepChains chains, AppendOrders orders, bool[] committed) : IDependencyProof
{
    private readonly TransactionTable _table = index.Table;
    private readonly ListSnapshots _snapshots = new(index.Table, chains);

    public string Explain(NamedTransaction earlier, NamedTransaction later, Dependency dependency)
    {
        var text = dependency.Kind switch
        {
            DependencyKind.WriteWrite => StepsOf(earlier).Select(step => ExplainWrite(step, earlier, later)),
            DependencyKind.WriteRead => StepsOf(later).Select(step => ExplainRead(step, earlier, later)),
            DependencyKind.ReadWrite or DependencyKind.Inferred => StepsOf(earlier).Select(step => ExplainMissed(step, earlier, later)),
            _ => [],
        };
        return text.FirstOrDefault(found => found is not null) ?? throw new InvalidOperationException($"nothing proves the {dependency.Kind}");
    }

    private string? ExplainWrite(int step, NamedTransaction earlier, NamedTransaction later)
    {
        if (_table.Steps[step].Kind != StepKind.Write || orders.PositionOf(step) is var position && position < 0)
            return null;
        var (key, value) = (TransactionText.KeyAt(_table, step), TransactionText.ValueAt(_table, step));
        if (NextIn(step, position + 1, later.Transaction) is not { } next)
            return null;
        var nextValue = TransactionText.ValueAt(_table, next);
        return orders.PositionOf(next) < 0
            ? $"{earlier.Name} appended {value} to {key}; {later.Name} appended {nextValue}, which no read shows, so "
                + "it came after every element that was read"
            : $"{earlier.Name} appended {value} to {key}, and {later.Name} appended {nextValue} after it, in the order "
                + $"in which {ReaderOf(next, earlier, later)} read them";
    }

    /// <summary>Returns the name of the first transaction that observed an append.</summary>
    private string ReaderOf(int write, NamedTransaction earlier, NamedTransaction later)
    {
        foreach (var step in index.StepsOf(_table.Steps[write].Key))
        {
            if (_table.Steps[step].Kind == StepKind.Read && ListRead.Unpack(_table.Steps[step].Value).Length > orders.PositionOf(write))
                return Name(index.TransactionOf[step]);
        }

        throw new InvalidOperationException("an append has no place in an order without a read of it");

        string Name(int transaction) =>
            transaction == earlier.Transaction ? earlier.Name : transaction == later.Transaction ? later.Name : TransactionText.Name(_table, transaction);
    }

    private string? ExplainRead(int step, NamedTransaction earlier, NamedTransaction later)
    {
        if (_table.Steps[step].Kind != StepKind.Read)
            return null;
        var (found, key) = (_snapshots.Of(step), TransactionText.KeyAt(_table, step));
        var read = found ?? ListRead.Unpack(_table.Steps[step].Value);
        var writer = found is not null ? LastCommitted(step, read) : read.Length == 0 ? WriterLookup.NoWriter : orders.LastWriter(read);
        return writer >= 0 && index.TransactionOf[writer] == earlier.Transaction
            ? $"{later.Name} read {key} as {TransactionText.List(_table, read)}, whose {TransactionText.ValueAt(_table, writer)} was appended by {earlier.Name}"
            : null;
    }

    private string? ExplainMissed(int step, NamedTransaction earlier, NamedTransaction later)
    {
        if (_snapshots.Of(step) is not { } read)
            return null;
        var key = TransactionText.KeyAt(_table, step);
        return NextIn(step, read.Length, later.Transaction) is { } missed
            ? $"{earlier.Name} read {key} as {TransactionText.List(_table, read)}, without {TransactionText.ValueAt(_table, missed)}, which {later.Name} appended"
            : null;
    }

    /// <summary>
    /// Returns the key's next committed append from <c>position</c> on, or null if <c>transaction</c> did not make it.
    /// If the known version order has none, returns an append by <c>transaction</c> that was never read, if any.
    /// </summary>
    private int? NextIn(int step, int position, int transaction)
    {
        var key = _table.Steps[step].Key;
        if (orders.HasConflictingReads(key))
            return null;
        foreach (var writer in orders.Of(key)[position..])
        {
            if (IsCommitted(writer))
                return index.TransactionOf[writer] == transaction ? writer : null;
        }

        var unread = Range(transaction).Where(write => _table.Steps[write] is { Kind: StepKind.Write } && _table.Steps[write].Key == key && orders.PositionOf(write) < 0);
        return unread.Select(write => (int?)write).FirstOrDefault();
    }

    private int LastCommitted(int step, ListRead read)
    {
        if (read.Length == 0)
            return WriterLookup.NoWriter;
        if (orders.HasConflictingReads(_table.Steps[step].Key))
            return orders.LastWriter(read);
        var order = orders.Of(_table.Steps[step].Key)[..read.Length];
        for (var i = order.Length - 1; i >= 0; i--)
        {
            if (IsCommitted(order[i]))
                return order[i];
        }

        return WriterLookup.NoWriter;
    }

    private bool IsCommitted(int writer) => writer != WriterLookup.NoWriter && committed[index.TransactionOf[writer]];

    private IEnumerable<int> StepsOf(NamedTransaction transaction) => Range(transaction.Transaction);

    private IEnumerable<int> Range(int transaction) =>
        Enumerable.Range(_table.FirstStep(transaction), _table.FirstStep(transaction + 1) - _table.FirstStep(transaction));
}
