using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>The call numbers and event positions of one element's enqueue and dequeue.</summary>
/// <param name="EnqueueEnd"><see cref="Call.Never"/> if the enqueue is indeterminate.</param>
internal record struct QueueElement(int Enqueue, int EnqueueStart, int EnqueueEnd)
{
    /// <summary>The number of the call that dequeued the element; -1 for none.</summary>
    public int Dequeue { get; set; } = -1;

    public int DequeueStart { get; set; } = Call.Never;

    public int DequeueEnd { get; set; } = Call.Never;

    public readonly bool WasDequeued => Dequeue >= 0;

    /// <summary>Whether the element was definitely in the queue, because it was acknowledged or dequeued.</summary>
    public readonly bool IsReal => EnqueueEnd != Call.Never || WasDequeued;
}
