using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

/// <summary>The reads-from relation, which maps each register read to the write that it saw.</summary>
internal sealed class RegisterSources
{
    /// <summary>The pseudo write that stands for a register's initial value.</summary>
    public const int Initial = -2;

    private readonly KeyIndex _index;
    private readonly int[] _sources;

    public RegisterSources(KeyIndex index)
    {
        _index = index;
        _sources = new int[index.TransactionOf.Length];
        IsObserved = new bool[index.Table.Count];
        var lookup = new WriterLookup(index);
        for (var key = 0; key < index.KeyCount; key++)
            Resolve(key, lookup);
    }

    /// <summary>A write step whose value is not unique for its key, or <see cref="WriterLookup.NoWriter"/>.</summary>
    public int WrittenTwice { get; private set; } = WriterLookup.NoWriter;

    /// <summary>For each transaction that did not fail, whether one of its writes was read.</summary>
    public bool[] IsObserved { get; }

    /// <summary>The step that wrote what a read saw, <see cref="Initial"/>, or <see cref="WriterLookup.NoWriter"/>.</summary>
    public int Of(int read) => _sources[read];

    /// <summary>Whether a read saw a write of a transaction that failed.</summary>
    public bool IsAborted(int read) => _sources[read] >= 0 && _index.Table.Rows[_index.TransactionOf[_sources[read]]].Outcome == OperationType.Fail;

    private void Resolve(int key, WriterLookup lookup)
    {
        var twice = lookup.LoadKey(key);
        WrittenTwice = WrittenTwice == WriterLookup.NoWriter ? twice : WrittenTwice;
        foreach (var step in _index.StepsOf(key))
        {
            var read = _index.Table.Steps[step];
            if (read.Kind != StepKind.Read)
                continue;
            _sources[step] = read.Value == ValueCodes.Nil ? WriterLookup.NoWriter : lookup.Find(read.Value);
            if (read.Value == _index.Table.InitialCode)
            {
                // If the initial value was also written, the read may have seen either.
                if (_sources[step] >= 0 && !IsAborted(step) && WrittenTwice == WriterLookup.NoWriter)
                    WrittenTwice = _sources[step];
                _sources[step] = Initial;
            }

            if (_sources[step] >= 0 && !IsAborted(step))
                IsObserved[_index.TransactionOf[_sources[step]]] = true;
        }
    }
}
