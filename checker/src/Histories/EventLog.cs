using System.Collections;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A history's unpaired events in file order. It takes about 60 bytes per event, plus strings and lists.
/// </summary>
internal sealed class EventLog : ICallEvents, IEnumerable<Operation>
{
    private readonly ChunkedList<CallEvent> _events = new();

    public CallNames Names { get; } = new();

    public int EventCount => _events.Count;

    public bool HasValues => this.Any(one => !one.Value.IsNil) || !this.Any(one => CallResult.IsCommand(one.Function));

    public void Add(Operation operation) => Add(CallEvent.Of(operation, Names));

    public void Add(in CallEvent found) => _events.Add(found);

    public OperationValue ValueAt(int position) => _events[position].Value;

    /// <summary>Enumerates the events. Error messages are not retained.</summary>
    public IEnumerator<Operation> GetEnumerator()
    {
        for (var i = 0; i < _events.Count; i++)
            yield return OperationOf(_events[i]);
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private Operation OperationOf(in CallEvent found) => new()
    {
        Index = found.Index,
        Time = found.Time,
        Process = found.Process,
        Type = found.Type,
        Function = Names.Functions[found.Function]!,
        Key = Names.Keys[found.Key],
        Node = Names.Nodes[found.Node],
        Value = found.Value,
    };
}
