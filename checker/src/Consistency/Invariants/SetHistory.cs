using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>The adds and reads of one set. Calls must be added in invocation order.</summary>
internal sealed class SetHistory
{
    private readonly Dictionary<OperationValue, ElementHistory> _elements = [];
    private readonly List<Call> _reads = [];

    /// <summary>Adds a call. Returns false if it is not a set operation.</summary>
    public bool TryAdd(int number, in Call call)
    {
        var isAdd = call.Function is FunctionName.Add or FunctionName.Broadcast;
        if (!isAdd && (!call.IsRead || (call.IsOk && !call.Value.IsListOrNil)))
            return false;
        if (isAdd && call.Outcome != OperationType.Fail)
            AddElement(number, call);
        else if (call.IsRead && call.IsOk)
            _reads.Add(call);
        return true;
    }

    public void Check(CallTable table, bool allowStale, Observations observations, CancellationToken cancellationToken)
    {
        observations.Reads += _reads.Count;
        for (var read = 0; read < _reads.Count; read++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            Follow(read, table, observations);
        }

        foreach (var (element, story) in _elements)
            Check(element, story, table, allowStale, observations);
    }

    private void AddElement(int number, in Call add)
    {
        if (!_elements.TryGetValue(add.Value, out var story))
            _elements.Add(add.Value, story = new ElementHistory { Add = number, FirstAdd = number, PossibleFrom = add.Start });
        if (!add.IsOk || add.End >= story.KnownFrom)
            return;
        story.Add = number;
        (story.KnownFrom, story.KnownTime) = (add.End, add.CompleteTime);
    }

    private void Follow(int read, CallTable table, Observations observations)
    {
        var call = _reads[read];
        for (var i = 0; i < call.Value.Count; i++)
        {
            var element = call.Value[i];
            if (!_elements.TryGetValue(element, out var story))
            {
                observations.Violation(
                    HistoryKinds.GarbageRead,
                    $"{CallText.Of(call)} saw {CallText.InFull(element)}, which no operation could have added.",
                    call);
                continue;
            }

            if (call.End < story.PossibleFrom)
            {
                observations.Violation(
                    HistoryKinds.FutureRead,
                    $"{CallText.Of(call)} saw {CallText.InFull(element)} before any add of it began.",
                    table[story.FirstAdd],
                    call);
                continue;
            }

            if (story.SeenBy.Count > 0 && story.SeenBy[^1] == read)
            {
                observations.Violation(HistoryKinds.DuplicateElement, $"{CallText.Of(call)} saw {CallText.InFull(element)} twice.", call);
                continue;
            }

            story.SeenBy.Add(read);
            if (call.End < story.KnownFrom)
                (story.KnownFrom, story.KnownTime, story.KnownBy) = (call.End, call.CompleteTime, read);
        }
    }

    private void Check(OperationValue element, ElementHistory story, CallTable table, bool allowStale, Observations observations)
    {
        if (!story.IsKnown)
            return;
        var missing = LastMissing(story);
        if (missing < 0 && story.SeenBy.Count == 0)
            observations.Count("never-read");
        else if (missing < 0)
            observations.Count("stable");
        else if (story.SeenBy.Count == 0 || story.SeenBy[^1] < missing)
            Lost(element, story, table, missing, observations);
        else
            Stale(element, story, table, missing, allowStale, observations);
    }

    /// <summary>Returns the last read that missed the element despite starting after it was confirmed, or -1.</summary>
    private int LastMissing(ElementHistory story)
    {
        var seen = story.SeenBy.Count - 1;
        for (var read = _reads.Count - 1; read >= 0 && _reads[read].Start > story.KnownFrom; read--)
        {
            if (seen >= 0 && story.SeenBy[seen] == read)
                seen--;
            else
                return read;
        }

        return -1;
    }

    private void Lost(OperationValue element, ElementHistory story, CallTable table, int missing, Observations observations)
    {
        var add = table[story.Add];
        var last = story.SeenBy.Count == 0 ? "no read ever saw it" : $"the last read to see it was {CallText.Of(_reads[story.SeenBy[^1]])}, which began at {At(_reads[story.SeenBy[^1]])}";
        observations.Violation(
            HistoryKinds.Lost,
            $"{CallText.InFull(element)} is lost: {CallText.Of(add)} added it and it was confirmed at "
                + $"{InvariantText.Seconds(story.KnownTime)}; {last}; {Name(_reads[missing])}, which began at "
                + $"{At(_reads[missing])}, did not see it.",
            Proof(story, table, missing));
    }

    private void Stale(OperationValue element, ElementHistory story, CallTable table, int missing, bool allowStale, Observations observations)
    {
        var add = table[story.Add];
        observations.Count("stable");
        var read = _reads[missing];
        var late = InvariantText.Seconds(Math.Max(0, read.InvokeTime - story.KnownTime));
        if (allowStale)
            observations.Count("stale");
        else
            observations.Violation(
                HistoryKinds.Stale,
                $"{CallText.InFull(element)} was stale for {late}: {CallText.Of(add)} added it, but {Name(read)}, "
                    + $"which began at {At(read)}, did not see it yet.",
                [_reads[story.SeenBy[^1]], .. Proof(story, table, missing)]);
    }

    /// <summary>Returns the calls that prove that an element was added, then the read that missed it.</summary>
    private Call[] Proof(ElementHistory story, CallTable table, int missing) => table[story.Add].Precedes(_reads[missing])
        ? [table[story.Add], _reads[missing]]
        : [table[story.FirstAdd], _reads[story.KnownBy], _reads[missing]];

    private static string At(in Call read) => InvariantText.Seconds(read.InvokeTime);

    /// <summary>Formats a read without its value, which would be the whole set.</summary>
    private static string Name(in Call read) => $"#{read.Index} (read by process {read.Process})";
}
