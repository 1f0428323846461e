using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>A compact copy of the fields of a call that the decision procedures use.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly struct PartitionCall
{
    public readonly OperationValue Value;
    public readonly int Start;
    public readonly int End;

    /// <summary>The call's index in the <see cref="CallTable"/>.</summary>
    public readonly int Id;
    public readonly FunctionCode Function;

    public PartitionCall(in CallRow row, int id)
    {
        (Value, Start, End) = (row.Value, row.Start, row.End);
        (Id, Function) = (id, row.Function);
    }

    private PartitionCall(in PartitionCall whole, FunctionCode function, OperationValue value)
    {
        (Value, Start, End) = (value, whole.Start, whole.End);
        (Id, Function) = (whole.Id, function);
    }

    private PartitionCall(in PartitionCall whole, int end)
    {
        (Value, Start, End) = (whole.Value, whole.Start, end);
        (Id, Function) = (whole.Id, whole.Function);
    }

    public bool IsOk => End != Call.Never;

    /// <summary>Returns a copy without a completion, which is therefore indeterminate.</summary>
    public PartitionCall Unfinished() => new(this, Call.Never);

    /// <summary>Returns a copy with the same timing and id but another function and value.</summary>
    public PartitionCall As(FunctionCode function, OperationValue value) => new(this, function, value);

    public bool IsRead => Function == FunctionCode.Read;
}
