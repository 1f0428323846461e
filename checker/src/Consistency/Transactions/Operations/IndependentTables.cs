using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>The transactions of a history in one table for each independent key, since such keys share nothing.</summary>
internal sealed class IndependentTables(Func<TransactionTable> create)
{
    private readonly OrderedDictionary<string, TransactionTable> _byKey = new(StringComparer.Ordinal);
    private readonly Dictionary<int, TransactionTable> _open = [];
    private int _keyedEvents;

    /// <summary>The transactions without a Jepsen independent key, which is usually all of them.</summary>
    public TransactionTable Keyless { get; } = create();

    public bool HasKeys => _byKey.Count > 0;

    public int EventCount => Keyless.EventCount + _keyedEvents;

    public IEnumerable<(string? Key, TransactionTable Table)> All =>
        _byKey.Select(entry => ((string?)entry.Key, entry.Value)).Prepend((null, Keyless));

    /// <exception cref="MalformedHistoryException">The events so far do not form a valid history.</exception>
    public void Add(Operation operation)
    {
        var table = TableOf(operation);
        table.Add(operation);
        _keyedEvents += table == Keyless ? 0 : 1;
    }

    /// <summary>Returns the table for an event's key. A completion without a key uses its invocation's table.</summary>
    private TransactionTable TableOf(Operation operation)
    {
        var isInvocation = operation.Type == OperationType.Invoke;
        if (!isInvocation && _open.Remove(operation.Process, out var invoked) && operation.Key is null)
            return invoked;
        if (operation.Key is null)
            return Keyless;
        if (!_byKey.TryGetValue(operation.Key, out var table))
            _byKey.Add(operation.Key, table = create());
        if (isInvocation && operation.Process != Operation.NoProcess)
            _open[operation.Process] = table;
        return table;
    }
}
