namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// Detects history lines that are out of order by timestamp, or else by index, and sorts such histories. Checkers treat
/// line order as real-time order.
/// </summary>
internal sealed class EventOrder
{
    public const string Remedy = "sort the file, or pass --line-order if its lines are in the order of events";

    private long? _invoked;
    private long? _completed;
    private long _index = long.MinValue;
    private bool _hasTimes;

    /// <summary>Whether <see cref="Take"/> has rejected an event as out of order.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>
    /// Checks the next event against earlier ones. With timestamps, only the order between invocations and completions
    /// matters.
    /// </summary>
    /// <exception cref="MalformedHistoryException">The event happened before that of an earlier line.</exception>
    public void Take(long index, long time, OperationType type)
    {
        _hasTimes |= time != 0;
        var isInvocation = type == OperationType.Invoke;
        IsBroken = _hasTimes ? time < (isInvocation ? _completed : _invoked ?? _completed) : index < _index;
        if (IsBroken)
        {
            var field = _hasTimes ? "time" : "index";
            throw new MalformedHistoryException(index, $"its {field} is lower than that of an earlier line: {Remedy}");
        }

        _index = index;
        ref var latest = ref isInvocation ? ref _invoked : ref _completed;
        latest = Math.Max(time, latest ?? time);
    }

    /// <summary>Sorts events by time, or by index if they have no times.</summary>
    /// <exception cref="MalformedHistoryException">Neither gives an order.</exception>
    public static List<Operation> Sort(List<Operation> events)
    {
        if (events.TrueForAll(one => one.Time == 0))
        {
            var seen = new HashSet<long>();
            return events.Find(one => !seen.Add(one.Index)) is { } repeated
                ? throw new MalformedHistoryException(repeated.Index, $"its index is used twice: {Remedy}")
                : [.. events.OrderBy(one => one.Index)];
        }

        // Only a process's first event can be at time 0. A later 0 means that the time is missing.
        var processes = new HashSet<int>();
        if (events.Exists(one => !processes.Add(one.Process) && one.Time == 0))
        {
            var timed = new EventOrder();
            foreach (var one in events.Where(one => one.Time != 0))
                timed.Take(one.Index, one.Time, one.Type);
            return events;
        }

        return [.. events.GroupBy(one => one.Time).OrderBy(moment => moment.Key).SelectMany(OrderSimultaneous)];
    }

    /// <summary>
    /// Orders events with equal timestamps so that operations overlap: invocations first, while keeping each process's
    /// order.
    /// </summary>
    private static IEnumerable<Operation> OrderSimultaneous(IEnumerable<Operation> events) => events
        .GroupBy(one => one.Process)
        .SelectMany(process => process.Select((one, place) =>
            (Event: one, Rank: place + (process.First().Type == OperationType.Invoke ? 0 : 1))))
        .OrderBy(ranked => ranked.Rank)
        .Select(ranked => ranked.Event);
}
