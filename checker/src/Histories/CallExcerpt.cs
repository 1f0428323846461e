namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Builds a sub-history that contains only selected calls.</summary>
internal static class CallExcerpt
{
    /// <param name="calls">The calls, which keep their history indices.</param>
    public static CallTable Of(IEnumerable<Call> calls, HistoryNeeds needs)
    {
        var events = new List<(int Position, bool IsEnd, Operation Event)>();
        foreach (var call in calls)
        {
            events.Add((call.Start, false, Event(call, OperationType.Invoke, call.InvokeIndex, call.InvokeTime)));
            if (call.CompleteIndex >= 0)
                events.Add((call.IsOk ? call.End : call.Start, true, Event(call, call.Outcome, call.CompleteIndex, call.CompleteTime)));
        }

        var table = new CallTable(needs);
        foreach (var (_, _, operation) in events.OrderBy(one => (one.Position, one.IsEnd)))
            table.Add(operation);
        return table;
    }

    private static Operation Event(in Call call, OperationType type, long index, long time) => new()
    {
        Index = index,
        Time = time,
        Process = call.Process,
        Type = type,
        Function = call.Function,
        Key = call.Key,
        Node = call.Node,
        Value = call.Value,
    };
}
