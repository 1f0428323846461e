using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>
/// Builds the dependency edges of list-append transactions. Committed but unread appends must follow all observed ones,
/// so the graph is acyclic if and only if a serial order exists.
/// </summary>
internal sealed class AppendEdges(KeyIndex index, StepChains chains, AppendOrders orders, bool[] committed, EdgeList edges, OrderLevel level, CheckBudget budget)
{
    /// <summary>The estimated edge count per key above which edges implied by real-time order are omitted.</summary>
    private const long ManyEdges = 1 << 20;

    private const int NoTransaction = -1;

    private readonly TransactionTable _table = index.Table;
    private readonly ListSnapshots _snapshots = new(index.Table, chains);
    private readonly List<int> _unread = [];
    private int _firstOver = NoTransaction;
    private bool _isSparse;

    public void AddAll()
    {
        for (var key = 0; key < index.KeyCount; key++)
        {
            var isContested = orders.HasConflictingReads(key);
            if (!isContested)
                AddWrites(key);
            foreach (var step in index.StepsOf(key))
            {
                if (_table.Steps[step].Kind != StepKind.Read)
                    continue;
                if (_snapshots.Of(step) is { } found)
                    AddRead(step, found, orders.Of(key), isContested);
                else if (_table.Steps[chains.Previous(step)] is { Kind: StepKind.Write } || _table.Steps[step].Value != _table.Steps[chains.Previous(step)].Value)
                    AddLaterRead(step, ListRead.Unpack(_table.Steps[step].Value));
            }
        }
    }

    private void AddWrites(int key)
    {
        var last = WriterLookup.NoWriter;
        foreach (var writer in orders.Of(key))
        {
            if (!IsCommitted(writer))
                continue;
            if (last != WriterLookup.NoWriter)
                edges.Add(index.TransactionOf[last], index.TransactionOf[writer], DependencyKind.WriteWrite);
            last = writer;
        }

        FindUnread(key);
        _isSparse = level == OrderLevel.RealTime && (long)_unread.Count * index.StepsOf(key).Length > ManyEdges;
        _firstOver = _isSparse ? _unread.MinBy(EndOf) : NoTransaction;
        if (last == WriterLookup.NoWriter)
            return;
        foreach (var transaction in _unread)
            edges.Add(index.TransactionOf[last], transaction, DependencyKind.WriteWrite);
    }

    private void FindUnread(int key)
    {
        _unread.Clear();
        foreach (var step in index.StepsOf(key))
        {
            if (_table.Steps[step].Kind != StepKind.Write || orders.PositionOf(step) >= 0 || !IsCommitted(step))
                continue;
            var transaction = index.TransactionOf[step];
            if (_unread.Count == 0 || _unread[^1] != transaction)
                _unread.Add(transaction);
        }
    }

    private void AddRead(int step, ListRead read, ReadOnlySpan<int> order, bool isContested)
    {
        var reader = index.TransactionOf[step];
        if (isContested)
        {
            if (read.Length > 0 && IsCommitted(orders.LastWriter(read)))
                edges.Add(index.TransactionOf[orders.LastWriter(read)], reader, DependencyKind.WriteRead);
            return;
        }

        if (LastCommitted(order[..read.Length]) is var writer and >= 0)
            edges.Add(index.TransactionOf[writer], reader, DependencyKind.WriteRead);
        if (FirstCommitted(order[read.Length..]) is var next and >= 0)
        {
            edges.Add(reader, index.TransactionOf[next], DependencyKind.ReadWrite);
            return;
        }

        // If the reader also appended, it either preceded the other unread appends or missed them.
        var kind = chains.IsUpdated(step) ? DependencyKind.Inferred : DependencyKind.ReadWrite;
        if (_isSparse)
            AddMissedOf(reader, kind);
        else
            _unread.ForEach(transaction => edges.Add(reader, transaction, kind));
    }

    /// <summary>
    /// Adds a write-read edge for a transaction's repeated read of a list. The edge starts at the transaction that
    /// appended the last element read.
    /// </summary>
    private void AddLaterRead(int step, ListRead read)
    {
        if (read.Length > 0 && IsCommitted(orders.LastWriter(read)))
            edges.Add(index.TransactionOf[orders.LastWriter(read)], index.TransactionOf[step], DependencyKind.WriteRead);
    }

    /// <summary>
    /// Adds edges from a reading transaction to the appends that no read saw, except edges implied by real time. An
    /// unseen append that completed before the reader began closes a cycle, so only its edge is then added.
    /// </summary>
    private void AddMissedOf(int reader, DependencyKind kind)
    {
        if (EndOf(_firstOver) < _table.Rows[reader].Start)
        {
            edges.Add(reader, _firstOver, kind);
            return;
        }

        foreach (var transaction in _unread)
        {
            if (_table.Rows[transaction].Start > EndOf(reader))
                break;
            edges.Add(reader, transaction, kind);
        }
    }

    private int EndOf(int transaction) => _table.Rows[transaction].End;

    private int FirstCommitted(ReadOnlySpan<int> writers)
    {
        foreach (var writer in writers)
        {
            if (IsCommitted(writer))
                return writer;
            budget.CountSteps(1);
        }

        return WriterLookup.NoWriter;
    }

    private int LastCommitted(ReadOnlySpan<int> writers)
    {
        for (var i = writers.Length - 1; i >= 0; i--)
        {
            if (IsCommitted(writers[i]))
                return writers[i];
            budget.CountSteps(1);
        }

        return WriterLookup.NoWriter;
    }

    private bool IsCommitted(int writer) => writer != WriterLookup.NoWriter && committed[index.TransactionOf[writer]];
}
