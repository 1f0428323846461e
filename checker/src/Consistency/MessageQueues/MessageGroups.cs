using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.MessageQueues;

/// <summary>
/// Splits a history of FIFO queues by message group, under keys of the form <c>queue.group</c>. A drain becomes one
/// drain per group. Empty receives are dropped, since every group's head may be in flight.
/// </summary>
/// <param name="observations">Receives the violations found while splitting.</param>
internal sealed class MessageGroups(CallTable calls, Observations observations)
{
    private readonly Dictionary<(string Queue, OperationValue Message), string> _groups = [];
    private readonly Dictionary<string, SortedSet<string>> _queues = new(StringComparer.Ordinal);

    public CallTable Split()
    {
        foreach (var call in calls)
            Learn(call);
        var table = new CallTable();
        foreach (var call in calls)
        {
            foreach (var (group, value) in PartsOf(call))
                table.Add(call with { Key = group, Value = value });
        }

        return table;
    }

    /// <summary>Records the group to which a message is sent.</summary>
    private void Learn(in Call call)
    {
        if (call.Function is not FunctionName.Send || call.Outcome == OperationType.Fail || call.Value.Count != 2)
            return;
        var (queue, group) = (call.Key ?? "", call.Value[0].ToString());
        if (!_groups.TryAdd((queue, call.Value[1]), group))
            observations.NotInModel(call, $"{CallText.OfValue(call.Value[1])} is sent to {queue} more than once.");
        if (!_queues.TryGetValue(queue, out var groups))
            _queues.Add(queue, groups = new SortedSet<string>(StringComparer.Ordinal));
        groups.Add(group);
    }

    /// <summary>Returns the groups that a call affects, each with its part of the call's value.</summary>
    private IEnumerable<(string Group, OperationValue Value)> PartsOf(Call call)
    {
        var queue = call.Key ?? "";
        switch (call.Function)
        {
            case FunctionName.Send when call.Value.Count == 2:
                return call.Outcome == OperationType.Fail ? [] : [($"{queue}.{call.Value[0]}", call.Value[1])];
            case FunctionName.Delete:
                return call.Outcome != OperationType.Fail && _groups.TryGetValue((queue, call.Value), out var of) ? [($"{queue}.{of}", call.Value)] : [];
            case FunctionName.Receive:
                observations.Reads += call.IsOk ? 1 : 0;
                return call.IsOk && !call.Value.IsNil && GroupOf(call, call.Value) is { } group ? [($"{queue}.{group}", call.Value)] : [];
            case FunctionName.Drain:
                observations.Reads += call.IsOk ? 1 : 0;
                return call.Outcome == OperationType.Fail ? [] : Drained(call);
            default:
                observations.NotInModel(call,
                    $"the FIFO queue model does not support the operation {CallText.Of(call)}.");
                return [];
        }
    }

    private IEnumerable<(string Group, OperationValue Value)> Drained(Call drain)
    {
        var messages = Enumerable.Range(0, Math.Max(0, drain.Value.Count)).Select(i => drain.Value[i]).ToLookup(message => GroupOf(drain, message), StringComparer.Ordinal);
        return _queues.GetValueOrDefault(drain.Key ?? "", []).Select(group => ($"{drain.Key}.{group}", OperationValue.Of([.. messages[group]])));
    }

    private string? GroupOf(in Call call, OperationValue message)
    {
        if (_groups.TryGetValue((call.Key ?? "", message), out var group))
            return group;
        observations.Violation(HistoryKinds.GarbageRead,
            $"{CallText.Of(call)} received {CallText.OfValue(message)}, which no operation could have sent.", call);
        return null;
    }
}
