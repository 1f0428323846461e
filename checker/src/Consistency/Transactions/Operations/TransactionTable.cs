using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// A compact table of a history's transactions in invocation order. It takes about 48 bytes per transaction and 16 per
/// step, and stores each list element once.
/// </summary>
internal sealed class TransactionTable
{
    private readonly List<TransactionRow> _rows = [];
    private readonly List<Step> _steps = [];
    private readonly Dictionary<int, int> _open = [];
    private readonly NameTable _nodes = new();
    private readonly StepSyntax _syntax;
    private readonly List<Step> _parsed = [];
    private readonly HistoryNeeds _needs;
    private readonly SyntheticProcesses _nameless;

    public TransactionTable(TransactionModel model)
        : this(model, HistoryNeeds.OnlyTime)
    {
    }

    /// <param name="needs">The ordering information that the history must provide.</param>
    public TransactionTable(TransactionModel model, HistoryNeeds needs)
        : this(model, needs, new ValueCodes())
    {
    }

    /// <summary>Creates an empty table that shares another's value codes and initial value.</summary>
    internal TransactionTable(TransactionTable other)
        : this(other.Model, HistoryNeeds.OnlyTime, other.Codes)
    {
        InitialCode = other.InitialCode;
    }

    private TransactionTable(TransactionModel model, HistoryNeeds needs, ValueCodes codes)
    {
        (_needs, _nameless) = (needs, new SyntheticProcesses(needs));
        Model = model;
        Codes = codes;
        Keys = new KeyNumbers(codes);
        _syntax = new StepSyntax(this);
    }

    public TransactionModel Model { get; }

    public int Count => _rows.Count;

    public int EventCount { get; private set; }

    internal ReadOnlySpan<TransactionRow> Rows => CollectionsMarshal.AsSpan(_rows);

    internal ReadOnlySpan<Step> Steps => CollectionsMarshal.AsSpan(_steps);

    /// <summary>The initial value of every register.</summary>
    internal OperationValue Initial
    {
        get => Codes.ValueOf(InitialCode);
        init => InitialCode = Codes[value];
    }

    internal long InitialCode { get; private init; } = ValueCodes.Nil;

    internal ValueCodes Codes { get; }

    internal KeyNumbers Keys { get; }

    internal ListReads Lists { get; } = new();

    public static TransactionTable Of(TransactionModel model, IEnumerable<Operation> operations)
    {
        var table = new TransactionTable(model);
        foreach (var operation in operations)
            table.Add(operation);
        return table;
    }

    /// <summary>Adds the next event of the history.</summary>
    /// <exception cref="MalformedHistoryException">
    /// The value is not a transaction of this model, or invocations and completions do not pair up.
    /// </exception>
    public void Add(Operation operation)
    {
        operation = _nameless.Identify(operation);
        _parsed.Clear();
        try
        {
            _syntax.Parse(operation.Value, operation.Type, _parsed);
        }
        catch (FormatException e) when (e is not MalformedHistoryException)
        {
            throw new MalformedHistoryException(operation.Index, e.Message);
        }

        var header = new EventHeader(operation.Index, operation.Process, operation.Type, operation.Node);
        Record(header, CollectionsMarshal.AsSpan(_parsed), knowsSteps: !operation.Value.IsNil);
    }

    /// <summary>
    /// Returns the index of a transaction's first step, or the total step count for the index past the last
    /// transaction.
    /// </summary>
    internal int FirstStep(int transaction) => transaction == Count ? _steps.Count : _rows[transaction].FirstStep;

    internal ReadOnlySpan<Step> StepsOf(int transaction) => Steps[FirstStep(transaction)..FirstStep(transaction + 1)];

    internal string? NodeOf(int transaction) => _nodes[_rows[transaction].Node];

    /// <summary>Adds the next event with its steps already encoded.</summary>
    /// <param name="knowsSteps">Whether the event lists its steps, which is optional for a completion.</param>
    /// <exception cref="MalformedHistoryException">See <see cref="Add"/>.</exception>
    internal void Record(in EventHeader header, ReadOnlySpan<Step> steps, bool knowsSteps)
    {
        if (header.Type == OperationType.Invoke)
            Invoke(header, steps);
        else
            Complete(header, steps, knowsSteps);
        EventCount = checked(EventCount + 1);
    }

    private void Invoke(in EventHeader header, ReadOnlySpan<Step> steps)
    {
        if (!_open.TryAdd(header.Process, Count))
            throw new MalformedHistoryException(header.Index,
                $"process {header.Process} invokes an operation before its previous one has completed");
        _rows.Add(new TransactionRow
        {
            InvokeIndex = header.Index,
            CompleteIndex = -1,
            Start = EventCount,
            End = Call.Never,
            FirstStep = _steps.Count,
            Process = header.Process,
            Node = _nodes.IdOf(header.Node),
            Outcome = OperationType.Info,
        });
        _steps.AddRange(steps);
    }

    private void Complete(in EventHeader header, ReadOnlySpan<Step> steps, bool knowsSteps)
    {
        if (!_open.Remove(header.Process, out var transaction))
        {
            if (_needs.Time)
                throw new MalformedHistoryException(header.Index, $"process {header.Process} completes an operation that it did not invoke");
            transaction = Count;
            Invoke(header, steps);
            _open.Remove(header.Process);
        }

        ref var row = ref CollectionsMarshal.AsSpan(_rows)[transaction];
        row.Outcome = header.Type;
        row.CompleteIndex = header.Index;
        if (header.Type != OperationType.Ok)
            return;
        row.End = EventCount;
        if (knowsSteps)
            TakeResults(header.Index, CollectionsMarshal.AsSpan(_steps)[row.FirstStep..FirstStep(transaction + 1)], steps);
    }

    private static void TakeResults(long index, Span<Step> asked, ReadOnlySpan<Step> done)
    {
        if (asked.Length != done.Length)
            throw new MalformedHistoryException(index,
                "a transaction's completion has different steps than its invocation");
        for (var i = 0; i < asked.Length; i++)
        {
            var isSame = asked[i].Key == done[i].Key
                && (asked[i].Kind == StepKind.Write ? done[i].Kind == StepKind.Write && asked[i].Value == done[i].Value : done[i].Kind != StepKind.Write);
            if (!isSame)
                throw new MalformedHistoryException(index,
                    $"step {i + 1} of a transaction differs between its invocation and its completion");
            asked[i] = done[i];
        }
    }
}
