using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// The known bounds of the interval in which a register held one value. Calls are identified by index.
/// </summary>
internal sealed class ValueSpan
{
    /// <summary>The pseudo call index that stands for the write of the initial value.</summary>
    public const int Beginning = -1;

    private const int None = -2;

    private ValueSpan(OperationValue value, int writer, int firstEnd)
    {
        Value = value;
        Writer = FirstToEnd = writer;
        FirstEnd = firstEnd;
    }

    public OperationValue Value { get; }

    public int Writer { get; private set; }

    public bool IsWritten => Writer != None;

    /// <summary>The read or write of this value that completed first.</summary>
    public int FirstToEnd { get; private set; }

    public int FirstEnd { get; private set; }

    /// <summary>The read or write of this value that was invoked last.</summary>
    public int LastToStart { get; private set; } = None;

    public int LastStart { get; private set; } = Beginning;

    /// <summary>Creates an empty span. The initial value counts as already written.</summary>
    public static ValueSpan Of(OperationValue value, OperationValue initial) => value == initial ? new ValueSpan(value, Beginning, Beginning) : new ValueSpan(value, None, int.MaxValue);

    /// <summary>Adds a read or write of the value. False if it is a second write.</summary>
    public bool TryAdd(in PartitionCall row, int call)
    {
        if (!row.IsRead && IsWritten)
            return false;
        if (!row.IsRead)
            Writer = call;
        if (row.End < FirstEnd)
            (FirstEnd, FirstToEnd) = (row.End, call);
        if (row.Start > LastStart)
            (LastStart, LastToStart) = (row.Start, call);
        return true;
    }

    /// <summary>Checks whether some call on this value completed before some call on the other value began.</summary>
    public bool CameBefore(ValueSpan other) => FirstEnd < other.LastStart;
}
