using System.Collections;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A history's paired calls in invocation order. It takes about 80 bytes per call, plus strings and lists.
/// </summary>
/// <param name="needs">The ordering information that the history must provide.</param>
internal sealed class CallTable(HistoryNeeds needs) : IReadOnlyList<Call>, ICallEvents
{
    private readonly ChunkedList<CallContext> _contexts = new();
    private readonly SyntheticProcesses _nameless = new(needs);
    private readonly Dictionary<int, int> _open = [];

    public CallTable()
        : this(HistoryNeeds.OnlyTime)
    {
    }

    public int EventCount { get; private set; }

    public int Count => Rows.Count;

    internal ChunkedList<CallRow> Rows { get; } = new();

    internal CallNames Names { get; } = new();

    CallNames ICallEvents.Names => Names;

    bool ICallEvents.HasValues => this.Any(call => !call.Value.IsNil) || this.All(call => IsValueless(call));

    internal NameTable Functions => Names.Functions;

    internal NameTable Keys => Names.Keys;

    internal NameTable Nodes => Names.Nodes;

    public Call this[int index]
    {
        get
        {
            ref readonly var row = ref Rows[index];
            ref readonly var context = ref _contexts[index];
            return new Call
            {
                Function = Functions[(int)row.Function]!,
                Key = Keys[row.Key],
                Value = row.Value,
                Process = context.Process,
                Node = Nodes[context.Node],
                Outcome = row.Outcome,
                Start = row.Start,
                End = row.End,
                InvokeIndex = context.InvokeIndex,
                CompleteIndex = context.CompleteIndex,
                InvokeTime = context.InvokeTime,
                CompleteTime = context.CompleteTime,
            };
        }
    }

    /// <exception cref="MalformedHistoryException">See <see cref="Add(Operation)"/>.</exception>
    public static CallTable Pair(IEnumerable<Operation> operations)
    {
        var table = new CallTable();
        foreach (var operation in operations)
            table.Add(operation);
        return table;
    }

    /// <exception cref="MalformedHistoryException">
    /// A process has two pending invocations, or a completion matches no invocation.
    /// </exception>
    public void Add(Operation operation)
    {
        operation = _nameless.Identify(operation);
        Add(CallEvent.Of(operation, Names));
    }

    void ICallEvents.Add(in CallEvent found) => Add(found);

    /// <summary>Adds the next event, with its names already interned.</summary>
    internal void Add(in CallEvent found)
    {
        if (found.Type == OperationType.Invoke)
            Invoke(found);
        else
            Complete(found);
        EventCount = checked(EventCount + 1);
    }

    /// <summary>
    /// Copies a call from another history, keeping its positions and indices. Calls must be added in invocation order.
    /// </summary>
    internal void Add(in Call call)
    {
        Rows.Add(new CallRow
        {
            Value = call.Value,
            Start = call.Start,
            End = call.End,
            Key = Keys.IdOf(call.Key),
            Function = (FunctionCode)Functions.IdOf(call.Function),
            Outcome = call.Outcome,
        });
        _contexts.Add(new CallContext
        {
            InvokeIndex = call.InvokeIndex,
            CompleteIndex = call.CompleteIndex,
            InvokeTime = call.InvokeTime,
            CompleteTime = call.CompleteTime,
            Process = call.Process,
            Node = Nodes.IdOf(call.Node),
        });
        EventCount = checked(EventCount + 2);
    }

    public IEnumerator<Call> GetEnumerator()
    {
        for (var i = 0; i < Count; i++)
            yield return this[i];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private void Invoke(in CallEvent found)
    {
        if (!_open.TryAdd(found.Process, Count))
            throw new MalformedHistoryException(found.Index,
                $"process {found.Process} invokes an operation before its previous one has completed");
        Rows.Add(new CallRow
        {
            Value = found.Value,
            Start = EventCount,
            End = Call.Never,
            Key = found.Key,
            Function = (FunctionCode)found.Function,
            Outcome = OperationType.Info,
        });
        _contexts.Add(new CallContext
        {
            InvokeIndex = found.Index,
            CompleteIndex = -1,
            InvokeTime = found.Time,
            CompleteTime = long.MaxValue,
            Process = found.Process,
            Node = found.Node,
        });
    }

    private void TakeResult(ref CallRow row, in CallEvent found)
    {
        // A transaction that completes without its results is treated as indeterminate.
        if (row.Function == FunctionCode.Txn && found.Value.IsNil && !row.Value.IsNil)
        {
            row.Outcome = OperationType.Info;
            return;
        }

        try
        {
            row.Value = row.Function == FunctionCode.Read && row.Value.IsNil ? found.Value : CallResult.Of(Functions[found.Function]!, row.Value, found.Value);
        }
        catch (FormatException e)
        {
            throw new MalformedHistoryException(found.Index, e.Message);
        }

        row.End = EventCount;
    }

    private void Complete(in CallEvent found)
    {
        if (!_open.Remove(found.Process, out var index))
        {
            if (needs.Time)
                throw new MalformedHistoryException(found.Index, $"process {found.Process} completes an operation that it did not invoke");
            index = Count;
            Invoke(found);
            _open.Remove(found.Process);
        }

        ref var row = ref Rows[index];
        if ((int)row.Function != found.Function)
        {
            throw new MalformedHistoryException(
                found.Index, $"process {found.Process} invoked {Functions[(int)row.Function]} and completes {Functions[found.Function]}");
        }

        if (found.Key != NameTable.None && row.Key != NameTable.None && found.Key != row.Key)
            throw new MalformedHistoryException(found.Index, $"process {found.Process} invoked an operation on key {Keys[row.Key]} and completes one on key {Keys[found.Key]}");
        if (row.Key == NameTable.None)
            row.Key = found.Key;
        row.Outcome = found.Type;
        if (found.Type == OperationType.Ok)
            TakeResult(ref row, found);

        ref var context = ref _contexts[index];
        context.CompleteIndex = found.Index;
        context.CompleteTime = found.Time;
    }

    /// <summary>
    /// Checks whether a call's function can do without a value. Unknown functions can, since custom models may define
    /// them.
    /// </summary>
    private static bool IsValueless(in Call call) =>
        !CallResult.IsCommand(call.Function) && call.Function is not (FunctionName.Generate or FunctionName.Send);
}
