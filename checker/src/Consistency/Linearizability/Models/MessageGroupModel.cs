using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>
/// Models one message group of an SQS FIFO queue, with <c>send v</c>, <c>receive</c>, <c>delete v</c> and <c>drain</c>.
/// A receive returns the head without removing it, so the head may be redelivered. It may also return nil, since the
/// head may be in flight. An indeterminate drain deletes everything or nothing.
/// </summary>
internal sealed class MessageGroupModel : IModel<ElementQueue>
{
    public string Name => "message-group";

    public ElementQueue Initial => ElementQueue.Empty;

    public bool Step(ElementQueue state, in Call call, out ElementQueue next)
    {
        next = state;
        switch (call.Function)
        {
            case FunctionName.Send:
                next = state.Enqueue(call.Value);
                return true;
            case FunctionName.Receive:
                return call.Value.IsNil || (!state.IsEmpty && state.Head == call.Value);
            case FunctionName.Delete when !state.IsEmpty && state.Head == call.Value:
                next = state.Dequeue();
                return true;
            case FunctionName.Delete:
                return !state.Contains(call.Value);
            case FunctionName.Drain:
                next = ElementQueue.Empty;
                return !call.IsOk || state.IsExactly(call.Value);
            default:
                throw new ArgumentException($"a message group does not support {call.Function}", nameof(call));
        }
    }

    public bool IsReadOnly(in Call call) => call.Function is FunctionName.Receive;

    public bool IsObservation(in Call call) => call.Function is FunctionName.Receive or FunctionName.Drain;

    public bool Accepts(in Call call) => call.Function switch
    {
        FunctionName.Send or FunctionName.Delete => !call.Value.IsNil,
        FunctionName.Receive => true,
        FunctionName.Drain => !call.IsOk || call.Value.Count >= 0,
        _ => false,
    };

    public long BytesOf(ElementQueue state) => SharedTree.PathBytes(state.Count);
}
