using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

/// <summary>
/// Rewrites a queue history so that each drain becomes one dequeue per element plus an empty one, provided that nothing
/// overlaps it. If the rewritten history is linearizable, so is the original, but not conversely.
/// </summary>
/// <remarks>
/// Indeterminate calls get a guessed outcome: an enqueue succeeded if its element was dequeued, and dequeues took the
/// missing elements, oldest first.
/// </remarks>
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

    /// <summary>
    /// Rewrites one queue's history with dequeues in place of drains. Returns null if there is no drain, or a call
    /// overlaps a drain or is unsupported. Also null if the guessed outcomes of indeterminate calls do not fit.
    /// </summary>
    public static Partition? Of(Partition partition)
    {
        Call[] all = [.. Enumerable.Range(0, partition.Count).Select(partition.Full)];
        if (!Array.TrueForAll(all, call => Model.Accepts(call)))
            return null;
        if (Merge(all.Where(call => call is { Function: FunctionName.Drain, IsOk: true })) is not { Count: > 0 } drains)
            return null;
        var undrained = new UndrainedCalls(all, drains);
        return undrained.GuessOutcomes(all) && undrained.ExpandDrains() is { } calls ? PartitionOf(partition.Key, calls) : null;
    }

    /// <summary>
    /// Merges concurrent drains of a queue into one, assuming that a single drain took all elements. Returns null if
    /// the results contradict that.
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

    /// <summary>
    /// Guesses an outcome for each indeterminate call. Returns false if the guesses do not fit the history.
    /// </summary>
    private bool GuessOutcomes(Call[] all)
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

    /// <summary>
    /// Expands each drain into dequeues and renumbers all events. Returns null if another call overlaps a drain.
    /// </summary>
    private Call[]? ExpandDrains()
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
