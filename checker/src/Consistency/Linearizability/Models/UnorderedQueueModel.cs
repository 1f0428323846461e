using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>
/// Knossos' unordered-queue, with <c>enqueue v</c>, <c>dequeue</c> (nil if empty) and <c>drain</c>. An indeterminate
/// dequeue may remove any element at any later time; which one is left undecided.
/// </summary>
internal sealed class UnorderedQueueModel : IModel<ElementBag>
{
    private static readonly QueueModel Ordered = new();

    public string Name => "unordered-queue";

    public ElementBag Initial => ElementBag.Empty;

    public bool Step(ElementBag state, in Call call, out ElementBag next)
    {
        next = state;
        switch (call.Function)
        {
            case FunctionName.Enqueue:
                next = state.With(call.Value);
                return true;
            case FunctionName.Dequeue when !call.IsOk:
                next = state.WithoutAny();
                return true;
            case FunctionName.Dequeue when call.Value.IsNil:
                return state.IsEmpty;
            case FunctionName.Dequeue:
                return TryTake(call.Value, ref next);
            case FunctionName.Drain:
                return Drain(call, ref next);
            default:
                throw new ArgumentException($"a queue does not support {call.Function}", nameof(call));
        }
    }

    public bool IsReadOnly(in Call call) => Ordered.IsReadOnly(call);

    public bool IsObservation(in Call call) => Ordered.IsObservation(call);

    public bool Accepts(in Call call) => Ordered.Accepts(call);

    public long BytesOf(ElementBag state) => SharedTree.PathBytes(state.Count);

    private static bool Drain(in Call call, ref ElementBag bag)
    {
        if (!call.IsOk)
        {
            bag = ElementBag.Empty;
            return true;
        }

        for (var i = 0; i < call.Value.Count; i++)
        {
            if (!TryTake(call.Value[i], ref bag))
                return false;
        }

        return bag.IsEmpty;
    }

    private static bool TryTake(OperationValue element, ref ElementBag bag)
    {
        if (!bag.Contains(element))
            return false;
        bag = bag.Without(element);
        return true;
    }
}
