using Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Checks a queue for lost, unexpected, duplicated and optionally reordered elements (Jepsen's total-queue, plus
/// order). An element counts as lost only if it was acknowledged before the queue was last found empty. If every call
/// has a key, each key is a separate queue.
/// </summary>
/// <param name="inOrder">Whether to check FIFO order.</param>
internal sealed class TotalQueue(bool inOrder) : IInvariant
{
    private readonly Dictionary<OperationValue, QueuedElement> _elements = [];
    private int _lastEmpty = -1;
    private long _unknownTakes;

    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var hasKeys = table.All(call => call.Key is not null);
        foreach (var calls in Enumerable.Range(0, table.Count).GroupBy(number => hasKeys ? table[number].Key : null, StringComparer.Ordinal))
        {
            cancellationToken.ThrowIfCancellationRequested();
            new TotalQueue(inOrder).CheckKey(calls, table, observations);
        }
    }

    private void CheckKey(IEnumerable<int> calls, CallTable table, Observations observations)
    {
        foreach (var number in calls)
            Add(number, table[number], observations);
        foreach (var (value, element) in _elements)
            CheckDequeues(value, element, table, observations);
        CheckLosses(table, observations);
        if (inOrder)
        {
            CheckFifoOrder(table, observations);
            CheckDrains(calls, table, observations);
        }
    }

    private void Add(int number, in Call call, Observations observations)
    {
        switch (call.Function)
        {
            case FunctionName.Enqueue when call.Outcome != OperationType.Fail:
                var element = ElementOf(call.Value);
                element.Begun.Add(call.Start);
                element.PutBy.Add(number);
                if (call.IsOk)
                    element.Acknowledged.Add(number);
                break;
            case FunctionName.Drain when call.IsOk && !call.Value.IsListOrNil:
                observations.NotInModel(call, $"{CallText.Of(call)} does not return a list.");
                break;
            case FunctionName.Dequeue or FunctionName.Drain when call.IsOk:
                observations.Reads++;
                Take(number, call);
                break;
            case FunctionName.Dequeue when call.Outcome == OperationType.Info:
                _unknownTakes++;
                break;
            case FunctionName.Drain when call.Outcome == OperationType.Info:
                _unknownTakes = int.MaxValue;
                break;
            case FunctionName.Enqueue or FunctionName.Dequeue or FunctionName.Drain:
                break;
            default:
                observations.NotInModel(call, $"the queue model does not support the operation {CallText.Of(call)}.");
                break;
        }
    }

    private void Take(int number, in Call call)
    {
        if (call.Function is FunctionName.Drain || call.Value.IsNil)
            _lastEmpty = number;
        if (call.Function is FunctionName.Dequeue && !call.Value.IsNil)
            ElementOf(call.Value).TakenBy.Add(number);
        for (var i = 0; call.Function is FunctionName.Drain && i < call.Value.Count; i++)
            ElementOf(call.Value[i]).TakenBy.Add(number);
    }

    private QueuedElement ElementOf(OperationValue value)
    {
        if (!_elements.TryGetValue(value, out var element))
            _elements.Add(value, element = new QueuedElement());
        return element;
    }

    private static void CheckDequeues(OperationValue value, QueuedElement element, CallTable table, Observations observations)
    {
        if (element.TakenBy.Count > 0 && element.Attempts == 0)
            observations.Violation(
                HistoryKinds.Unexpected,
                $"{CallText.Of(table[element.TakenBy[0]])} dequeued {CallText.InFull(value)}, which no operation could "
                    + "have enqueued.",
                table[element.TakenBy[0]]);
        else if (element.TakenBy.Count > element.Attempts)
            Twice(value, element, table, observations);
        else if (TakenTooEarly(element, table) is { } early)
            observations.Violation(
                HistoryKinds.FutureRead,
                $"{CallText.Of(early)} dequeued {CallText.InFull(value)} before any enqueue of it began.",
                [.. element.PutBy.Select(number => table[number]), early]);
        else if (element.TakenBy.Count > element.Acknowledged.Count)
            observations.Count("recovered");
    }

    /// <summary>Returns a dequeue that completed before enough enqueues of the value had begun, or null.</summary>
    private static Call? TakenTooEarly(QueuedElement element, CallTable table)
    {
        var takes = element.TakenBy.Select(taken => table[taken]).OrderBy(call => call.End).ToList();
        for (var i = 0; i < takes.Count; i++)
        {
            if (takes[i].End < element.Begun[i])
                return takes[i];
        }

        return null;
    }

    private static void Twice(OperationValue value, QueuedElement element, CallTable table, Observations observations)
    {
        var (one, other) = (table[element.TakenBy[^2]], table[element.TakenBy[^1]]);
        var message =
            $"{CallText.InFull(value)} was enqueued at most {element.Attempts} times, but dequeued "
                + $"{element.TakenBy.Count} times: {CallText.Of(one)}, {CallText.Of(other)}.";
        observations.Violation(HistoryKinds.Duplicated, message, [.. element.PutBy.Concat(element.TakenBy.TakeLast(element.Attempts + 1)).Select(number => table[number])]);
    }

    /// <summary>
    /// Reports elements that were acknowledged before the queue was last found empty but never dequeued, unless
    /// indeterminate dequeues can account for them.
    /// </summary>
    private void CheckLosses(CallTable table, Observations observations)
    {
        var missing = _elements.Where(entry => entry.Value.Acknowledged.Count > entry.Value.TakenBy.Count).ToList();
        if (missing.Count > 0 && _lastEmpty < 0)
        {
            observations.Inconclusive(HistoryKinds.NotDrained,
                $"{missing.Count} elements were not dequeued, but the queue was never seen empty: drain it at the end "
                    + "of the test.");
            return;
        }

        // A repeated value is lost only if it had more acknowledged enqueues by then than dequeues.
        missing.RemoveAll(entry => PutBefore(entry.Value).Count <= entry.Value.TakenBy.Count);
        observations.Count("perhaps-taken", Math.Min(missing.Count, _unknownTakes));
        if (missing.Count <= _unknownTakes)
            return;
        if (_unknownTakes > 0)
        {
            Call[] proof = [.. missing.Take((int)_unknownTakes + 1).Select(entry => PutBefore(entry.Value)[0]), table[_lastEmpty]];
            var message =
                $"lost elements: {missing.Count} were enqueued and never dequeued, such as "
                    + $"{CallText.InFull(missing[0].Key)}, and dequeues with an unknown outcome account for at most "
                    + $"{_unknownTakes}.";
            observations.Violation(HistoryKinds.Lost, message, proof);
            return;
        }

        foreach (var (value, element) in missing)
        {
            var (put, empty) = (PutBefore(element)[0], table[_lastEmpty]);
            observations.Violation(HistoryKinds.Lost,
                $"{CallText.InFull(value)} is lost: {CallText.Of(put)} enqueued it, it was never dequeued, and "
                    + $"#{empty.Index} found the queue empty.",
                put, empty);
        }

        List<Call> PutBefore(QueuedElement element) => [.. element.Acknowledged.Select(put => table[put]).Where(put => put.Precedes(table[_lastEmpty]))];
    }

    /// <summary>Checks that each drain returns its elements in enqueue order.</summary>
    private void CheckDrains(IEnumerable<int> calls, CallTable table, Observations observations)
    {
        foreach (var drain in calls.Select(number => table[number]).Where(call => call.IsOk && call.Function is FunctionName.Drain))
        {
            Call? latest = null;
            for (var i = 0; i < drain.Value.Count; i++)
            {
                if (_elements[drain.Value[i]] is not { Attempts: 1, Acknowledged: [var put] })
                    continue;
                var enqueue = table[put];
                if (latest is { } before && enqueue.End < before.Start)
                {
                    observations.Violation(
                        HistoryKinds.OutOfOrder,
                            $"out of order: {CallText.Of(enqueue)} completed before {CallText.Of(before)} began, but "
                                + $"{CallText.Of(drain)} dequeued the later element first.",
                            enqueue, before, drain);
                    break;
                }

                latest = latest is { } last && last.Start > enqueue.Start ? latest : enqueue;
            }
        }
    }

    private void CheckFifoOrder(CallTable table, Observations observations)
    {
        var elements = new List<QueueElement>();
        foreach (var element in _elements.Values)
        {
            if (element is not { Attempts: 1, Acknowledged: [var put], TakenBy: [var taken] })
                continue;
            var (enqueue, dequeue) = (table[put], table[taken]);
            elements.Add(new QueueElement(put, enqueue.Start, enqueue.End) { Dequeue = taken, DequeueStart = dequeue.Start, DequeueEnd = dequeue.End });
        }

        elements.Sort((one, other) => one.EnqueueStart.CompareTo(other.EnqueueStart));
        if (QueueOrder.FindInversion(elements.ToArray()) is not var (first, second))
            return;
        var message =
            $"out of order: {CallText.Of(table[first.Enqueue])} completed before {CallText.Of(table[second.Enqueue])} "
                + $"began, but {CallText.Of(table[second.Dequeue])} completed before "
                + $"{CallText.Of(table[first.Dequeue])} began.";
        observations.Violation(HistoryKinds.OutOfOrder, message, table[first.Enqueue], table[second.Enqueue], table[second.Dequeue], table[first.Dequeue]);
    }
}
