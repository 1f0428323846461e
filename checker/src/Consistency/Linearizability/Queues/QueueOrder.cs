namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>Finds FIFO order violations among queue elements.</summary>
internal static class QueueOrder
{
    /// <summary>
    /// Finds, in O(n log n) time, two elements of which the first was enqueued earlier but was still queued after the
    /// second was dequeued. Returns null if there are none.
    /// </summary>
    /// <param name="elements">In the order in which their enqueues began.</param>
    public static (QueueElement First, QueueElement Second)? FindInversion(ReadOnlySpan<QueueElement> elements)
    {
        var firstToLeave = FirstToLeaveFrom(elements);
        foreach (ref readonly var element in elements)
        {
            var later = FirstComingAfter(elements, element.EnqueueEnd);
            if (later < elements.Length && elements[firstToLeave[later]].DequeueEnd < element.DequeueStart)
                return (element, elements[firstToLeave[later]]);
        }

        return null;
    }

    /// <summary>Returns, for each suffix of the elements, the index of the one whose dequeue completed first.</summary>
    private static int[] FirstToLeaveFrom(ReadOnlySpan<QueueElement> elements)
    {
        var first = new int[elements.Length];
        for (var i = elements.Length - 1; i >= 0; i--)
            first[i] = i + 1 < elements.Length && elements[first[i + 1]].DequeueEnd <= elements[i].DequeueEnd ? first[i + 1] : i;
        return first;
    }

    private static int FirstComingAfter(ReadOnlySpan<QueueElement> elements, int position)
    {
        int low = 0, high = elements.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (elements[middle].EnqueueStart <= position)
                low = middle + 1;
            else
                high = middle;
        }

        return low;
    }
}
