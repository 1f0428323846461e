using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Histories.Parsing;

/// <summary>Buffers parsed events with batch-local name ids, which are translated on delivery to the history.</summary>
internal sealed class CallBatch : ILineBatch
{
    /// <summary>
    /// The function id that marks an event from the general parser. Its index then points into the list of operations.
    /// </summary>
    private const int General = NameTable.None;

    private readonly ICallEvents _history;
    private readonly CallScanner _scanner;
    private readonly OperationParser _general;
    private readonly NameTranslation _functions;
    private readonly NameTranslation _keys;
    private readonly NameTranslation _nodes;
    private readonly List<CallEvent> _events = [];
    private readonly List<Operation> _operations = [];
    private CallEvent _event;

    /// <param name="fields">Resolves non-standard field names.</param>
    public CallBatch(ICallEvents history, HistoryFields? fields = null)
    {
        _general = new OperationParser(fields);
        var names = new CallNames();
        _history = history;
        _scanner = new CallScanner(names);
        _functions = new NameTranslation(names.Functions, history.Names.Functions);
        _keys = new NameTranslation(names.Keys, history.Names.Keys);
        _nodes = new NameTranslation(names.Nodes, history.Names.Nodes);
    }

    public EventOrder? Order { get; init; }

    public int Count => _events.Count;

    public int Delivered { get; private set; }

    public Operation? Parse(ReadOnlySpan<byte> line)
    {
        if (_scanner.TryScan(line, ref _event))
        {
            _events.Add(_event);
        }
        else if (_general.Parse(line) is { } operation)
        {
            _events.Add(new CallEvent { Function = General, Index = _operations.Count });
            _operations.Add(operation);
        }

        return null;
    }

    public void DeliverAll()
    {
        Delivered = 0;
        foreach (ref var found in CollectionsMarshal.AsSpan(_events))
        {
            if (found.Function == General)
                Give(_operations[(int)found.Index]);
            else
                Give(ref found);
            Delivered++;
        }

        _events.Clear();
        _operations.Clear();
    }

    private void Give(Operation operation)
    {
        if (operation.Index == Operation.Unnumbered)
            operation = operation with { Index = _history.EventCount };
        Order?.Take(operation.Index, operation.Time, operation.Type);
        _history.Add(operation);
    }

    private void Give(ref CallEvent found)
    {
        found.Function = _functions.Of(found.Function);
        found.Key = _keys.Of(found.Key);
        found.Node = _nodes.Of(found.Node);
        if (found.Index == Operation.Unnumbered)
            found.Index = _history.EventCount;
        Order?.Take(found.Index, found.Time, found.Type);
        _history.Add(found);
    }
}
