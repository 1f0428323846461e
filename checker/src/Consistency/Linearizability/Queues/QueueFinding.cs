using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

internal static class QueueFinding
{
    public static Finding Garbage(Partition partition, int dequeue) =>
        partition.FindingOf(HistoryKinds.GarbageRead,
            $"{partition.Describe(dequeue)} saw a value that no operation could have written.", dequeue);

    public static Finding Twice(Partition partition, int one, int other) =>
        partition.FindingOf(HistoryKinds.DequeuedTwice,
            $"{partition.Describe(one)} and {partition.Describe(other)} both dequeued an element that was enqueued "
                + "once.",
            one, other);

    public static Finding TooEarly(Partition partition, int dequeue, int enqueue) =>
        partition.FindingOf(HistoryKinds.FutureRead,
            $"{partition.Describe(dequeue)} dequeued the element of {partition.Describe(enqueue)}, but completed "
                + "before that enqueue began.",
            dequeue, enqueue);

    public static Finding OutOfOrder(Partition partition, in QueueElement first, in QueueElement second)
    {
        var fate = first.WasDequeued ? $"{partition.Describe(first.Dequeue)} began only afterwards" : "the earlier one was never dequeued";
        var message =
            $"out of order: {partition.Describe(first.Enqueue)} completed before {partition.Describe(second.Enqueue)} "
                + $"began, but {partition.Describe(second.Dequeue)} dequeued the later element first: {fate}.";
        return first.WasDequeued
            ? partition.FindingOf(
                HistoryKinds.OutOfOrder, message, first.Enqueue, second.Enqueue, second.Dequeue, first.Dequeue)
            : partition.FindingOf(HistoryKinds.OutOfOrder, message, first.Enqueue, second.Enqueue, second.Dequeue);
    }

    public static Finding NotEmpty(Partition partition, int dequeue, int enqueue) => partition.FindingOf(
        HistoryKinds.NotEmpty,
        $"{partition.Describe(dequeue)} found the queue empty, but it was never empty during that call; at first it "
            + $"held the element of {partition.Describe(enqueue)}.",
        dequeue,
        enqueue);
}
