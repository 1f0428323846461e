using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>
/// The calls on a queue with dequeues in the place of drains: one after the other for each element, and one that finds nothing. That is the same where nothing else is going on
/// meanwhile. Calls of unknown outcome get one that suits: an enqueue took effect if somebody took what it put in, and the dequeues took what is missing, the oldest first. So whatever
/// order explains these calls explains the real ones; but there may be one for the real ones only.
/// </summary>
internal sealed class UndrainedCalls
{
    private static readonly QueueModel Model = new();

    private readonly List<Call> _calls = [];
    private readonly List<Call> _drains;
    private readonly Dictionary<OperationValue, Call> _takers = [];

    private UndrainedCalls(Call[] all, List<Call> drains)
    {
        _drains = drains;
        foreach (var dequeue in all.Where(call => call is { Function: FunctionName.Dequeue, IsOk: true, Value.IsNil: false }))
            _takers.TryAdd(dequeue.Value, dequeue);
        foreach (var drain in _drains)
        {
            for (var i = 0; i < drain.Value.Count; i++)
                _takers.TryAdd(drain.Value[i], drain);
        }
    }

    /// <summary>Null where there is no drain, where something else was going on during one, or where a call is none of a queue's.</summary>
    public static Partition? Of(Partition partition)
    {
        Call[] all = [.. Enumerable.Range(0, partition.Count).Select(partition.Full)];
        if (!Array.TrueForAll(all, call => Model.Accepts(call)))
            return null;
        if (Merge(all.Where(call => call is { Function: FunctionName.Drain, IsOk: true })) is not { Count: > 0 } drains)
            return null;
        var undrained = new UndrainedCalls(all, drains);
        return undrained.Settle(all) && undrained.Unfold() is { } calls ? PartitionOf(partition.Key, calls) : null;
    }

    /// <summary>
    /// Takes drains that overlap for one, as when a queue is drained from every node at once: the first finds everything, and the others nothing. Null if that cannot have been.
    /// </summary>
    /// <param name="drains">In the order of their invocations.</param>
    private static List<Call>? Merge(IEnumerable<Call> drains)
    {
        var merged = new List<Call>();
        var firstEnd = 0;
        foreach (var drain in drains)
        {
            if (merged.Count == 0 || merged[^1].End < drain.Start)
            {
                merged.Add(drain);
                firstEnd = drain.End;
                continue;
            }

            var before = merged[^1];
            if (drain.Value.Count > 0 && (before.Value.Count > 0 || firstEnd < drain.Start))
                return null;
            merged[^1] = before with { End = Math.Max(before.End, drain.End), Value = drain.Value.Count > 0 ? drain.Value : before.Value };
            firstEnd = Math.Min(firstEnd, drain.End);
        }

        return merged;
    }

    private static Partition PartitionOf(string? key, IEnumerable<Call> calls)
    {
        var table = new CallTable();
        foreach (var call in calls.OrderBy(call => call.Start))
            table.Add(call);
        return new Partition(table, key, Enumerable.Range(0, table.Count).Select(id => new PartitionCall(table.Rows[id], id)).ToArray());
    }

    /// <summary>Gives every call an outcome. False if there is none that suits.</summary>
    private bool Settle(Call[] all)
    {
        var missing = new Queue<Call>();
        var lastDrain = _drains[^1].Start;
        foreach (var call in all.Where(call => call.Function is FunctionName.Enqueue))
        {
            var isTaken = _takers.TryGetValue(call.Value, out var taker);
            if (call.IsOk)
                _calls.Add(call);
            else if (isTaken)
                _calls.Add(Ended(call, taker.Function is FunctionName.Drain ? taker.Start - 1 : taker.End));
            if (call.IsOk && !isTaken && call.End < lastDrain)
                missing.Enqueue(call);
        }

        var drain = 0;
        foreach (var call in all.Where(call => call.Function is FunctionName.Dequeue))
        {
            if (call.IsOk)
                _calls.Add(call);
            if (call.IsOk || missing.Count == 0)
                continue;
            while (drain < _drains.Count && _drains[drain].Start < call.Start)
                drain++;
            if (drain < _drains.Count)
                _calls.Add(Ended(call, _drains[drain].Start - 1) with { Value = missing.Dequeue().Value });
        }

        return missing.Count == 0 && !_takers.ContainsKey(OperationValue.Nil) && _calls.TrueForAll(call => call.Start <= call.End);
    }

    private static Call Ended(Call call, int end) => call with { Outcome = OperationType.Ok, End = end };

    /// <summary>Numbers all events anew, so that there is room for the dequeues of each drain. Null if anything else was going on during one.</summary>
    private Call[]? Unfold()
    {
        var calls = _calls.Concat(_drains).ToList();
        var events = new List<(int Position, bool IsEnd, int Call)>(calls.Count * 2);
        for (var i = 0; i < calls.Count; i++)
        {
            events.Add((calls[i].Start, false, i));
            events.Add((calls[i].End, true, i));
        }

        events.Sort();
        var dequeues = new List<Call>();
        var (position, open) = (0, 0);
        for (var i = 0; i < events.Count; i++)
        {
            ref var call = ref CollectionsMarshal.AsSpan(calls)[events[i].Call];
            if (call.Function is not FunctionName.Drain)
            {
                open += events[i].IsEnd ? -1 : 1;
                call = events[i].IsEnd ? call with { End = position++ } : call with { Start = position++ };
                continue;
            }

            if (open > 0 || events[++i].Call != events[i - 1].Call)
                return null;
            for (var element = 0; element <= call.Value.Count; element++)
                dequeues.Add(call with { Function = FunctionName.Dequeue, Value = element < call.Value.Count ? call.Value[element] : OperationValue.Nil, Start = position++, End = position++ });
        }

        return [.. calls.Take(_calls.Count), .. dequeues];
    }
}
