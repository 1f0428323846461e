using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>
/// Checks a queue with unique elements in O(n log n) time by looking for four patterns (Henzinger, Sezgin and Vafeiadis
/// 2013): a dequeue without an enqueue, a repeated dequeue, a FIFO inversion, and an empty result while the queue was
/// definitely non-empty.
/// </summary>
/// <param name="inOrder">Whether to check FIFO order.</param>
internal sealed class QueueProcedure(bool inOrder = true) : IProcedure
{
    public const string Name = "queue-patterns";

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        budget.CancellationToken.ThrowIfCancellationRequested();
        if (QueueTable.Gather(partition) is not { } table)
            return null;
        var finding = table.Finding ?? FindPattern(partition, table.Elements, table.Empty);
        return new PartitionOutcome(finding is null ? Verdict.Valid : Verdict.Invalid, Name, finding);
    }

    private Finding? FindPattern(Partition partition, QueueElement[] elements, List<int> empty)
    {
        if (inOrder && QueueOrder.FindInversion(elements) is { } inversion)
            return QueueFinding.OutOfOrder(partition, inversion.First, inversion.Second);
        var stretches = NonEmptyIntervals.Of(elements);
        foreach (var dequeue in empty)
        {
            ref readonly var call = ref partition.Calls[dequeue];
            if (stretches.Covering(call.Start, call.End) is { } enqueue)
                return QueueFinding.NotEmpty(partition, dequeue, enqueue);
        }

        return null;
    }
}
