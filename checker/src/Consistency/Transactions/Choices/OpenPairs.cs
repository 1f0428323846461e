using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>The pairs of writes whose order was not observed, and the readers of each write.</summary>
internal sealed class OpenPairs(KeyIndex index, CheckBudget budget)
{
    private const int None = -1;
    private const int BytesAPair = 32;

    private readonly List<OpenPair> _pairs = [];
    private readonly List<(int Transaction, int Next)> _readers = [];
    private readonly int[] _firstReader = NoReaders(index, budget);

    public int Count => _pairs.Count;

    public OpenPair this[int pair] => _pairs[pair];

    public void AddReader(int write, int transaction)
    {
        _readers.Add((transaction, _firstReader[write]));
        _firstReader[write] = _readers.Count - 1;
    }

    /// <summary>Adds a pair. The write whose transaction completed first is taken as the likely earlier one.</summary>
    public void Add(int write, int other)
    {
        if (_pairs.Count == _pairs.Capacity)
            budget.Reserve((long)Math.Max(_pairs.Count, 1) * BytesAPair);
        budget.CountSteps(1);
        _pairs.Add(EndOf(other) < EndOf(write) ? new OpenPair(other, write) : new OpenPair(write, other));
    }

    /// <summary>Sorts the pairs by completion time, which keeps conflicting pairs close together.</summary>
    public void Sort() => _pairs.Sort((one, other) => (EndOf(one.Likely), one.Likely, one.Other).CompareTo((EndOf(other.Likely), other.Likely, other.Other)));

    /// <summary>
    /// Returns a copy that keeps only the given pairs of unordered writes. Each write keeps its readers.
    /// </summary>
    public OpenPairs Only(IEnumerable<int> kept)
    {
        var some = new OpenPairs(index, budget);
        some._pairs.AddRange(kept.Select(pair => _pairs[pair]));
        some._readers.AddRange(_readers);
        _firstReader.CopyTo(some._firstReader, 0);
        return some;
    }

    /// <summary>Returns the transactions that read a write step's value.</summary>
    public IEnumerable<int> ReadersOf(int write)
    {
        for (var reader = _firstReader[write]; reader != None; reader = _readers[reader].Next)
            yield return _readers[reader].Transaction;
    }

    private int EndOf(int write) => index.Table.Rows[index.TransactionOf[write]].End;

    private static int[] NoReaders(KeyIndex index, CheckBudget budget)
    {
        budget.Reserve((long)index.TransactionOf.Length * (sizeof(int) + (2 * sizeof(int))));
        var readers = new int[index.TransactionOf.Length];
        Array.Fill(readers, None);
        return readers;
    }
}
