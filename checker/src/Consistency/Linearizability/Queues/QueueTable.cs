using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>
/// Queue calls grouped by element. Requires unique elements, and no missing element that an indeterminate dequeue could
/// have taken.
/// </summary>
internal sealed class QueueTable
{
    private readonly Partition _partition;
    private readonly Dictionary<OperationValue, int> _byValue = [];
    private readonly List<QueueElement> _elements = [];

    private QueueTable(Partition partition) => _partition = partition;

    /// <summary>The elements that were in the queue, in the order in which their enqueues began.</summary>
    public QueueElement[] Elements => [.. _elements.Where(element => element.IsReal)];

    /// <summary>The dequeues that found the queue empty.</summary>
    public List<int> Empty { get; } = [];

    /// <summary>The first impossible dequeue result that was found, or null.</summary>
    public Finding? Finding { get; private set; }

    /// <summary>
    /// Builds the table. Returns null if dequeues cannot be matched to enqueues unambiguously, or other operations
    /// occur.
    /// </summary>
    public static QueueTable? Gather(Partition partition)
    {
        var table = new QueueTable(partition);
        return table.AddEnqueues() && table.AddDequeues() ? table : null;
    }

    private bool AddEnqueues()
    {
        for (var i = 0; i < _partition.Count; i++)
        {
            var call = _partition.Full(i);
            if (call.Function is FunctionName.Dequeue)
                continue;
            if (call.Function is not FunctionName.Enqueue || call.Value.IsNil || !_byValue.TryAdd(call.Value, _elements.Count))
                return false;
            _elements.Add(new QueueElement(i, call.Start, call.End));
        }

        return true;
    }

    private bool AddDequeues()
    {
        var hasUnknown = false;
        for (var i = 0; i < _partition.Count; i++)
        {
            var call = _partition.Full(i);
            if (call.Function is not FunctionName.Dequeue)
                continue;
            if (!call.IsOk)
                hasUnknown = true;
            else if (call.Value.IsNil)
                Empty.Add(i);
            else
                Take(i, call);
        }

        return !hasUnknown || Finding is not null || _elements.TrueForAll(element => element.WasDequeued || !element.IsReal);
    }

    private void Take(int number, in Call call)
    {
        if (!_byValue.TryGetValue(call.Value, out var at))
        {
            Finding ??= QueueFinding.Garbage(_partition, number);
            return;
        }

        var element = _elements[at];
        if (element.WasDequeued)
            Finding ??= QueueFinding.Twice(_partition, element.Dequeue, number);
        else if (call.End < element.EnqueueStart)
            Finding ??= QueueFinding.TooEarly(_partition, number, element.Enqueue);
        element.Dequeue = number;
        (element.DequeueStart, element.DequeueEnd) = (call.Start, call.End);
        _elements[at] = element;
    }
}
