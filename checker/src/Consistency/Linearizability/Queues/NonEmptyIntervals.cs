namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>
/// The merged intervals in which a queue was definitely non-empty: from each enqueue's completion to the invocation of
/// its dequeue.
/// </summary>
internal sealed class NonEmptyIntervals
{
    private readonly List<(int From, int To, int Enqueue)> _stretches = [];

    private NonEmptyIntervals()
    {
    }

    public static NonEmptyIntervals Of(IEnumerable<QueueElement> elements)
    {
        var occupied = new NonEmptyIntervals();
        foreach (var element in elements.Where(element => element.EnqueueEnd < element.DequeueStart).OrderBy(element => element.EnqueueEnd))
            occupied.Add(element);
        return occupied;
    }

    /// <summary>Returns the enqueue that starts the non-empty interval covering the given positions, or null.</summary>
    public int? Covering(int from, int to)
    {
        int low = 0, high = _stretches.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_stretches[middle].From <= from)
                low = middle + 1;
            else
                high = middle;
        }

        return low > 0 && _stretches[low - 1].To >= to ? _stretches[low - 1].Enqueue : null;
    }

    private void Add(in QueueElement element)
    {
        if (_stretches.Count > 0 && element.EnqueueEnd <= _stretches[^1].To)
            _stretches[^1] = _stretches[^1] with { To = Math.Max(_stretches[^1].To, element.DequeueStart) };
        else
            _stretches.Add((element.EnqueueEnd, element.DequeueStart, element.Enqueue));
    }
}
