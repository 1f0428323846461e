using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>Extracts the values that register calls observe and store.</summary>
internal static class RegisterCalls
{
    /// <summary>Checks whether every call is a read, a write or a well-formed compare-and-set.</summary>
    public static bool AreAll(ReadOnlySpan<PartitionCall> calls)
    {
        foreach (ref readonly var call in calls)
        {
            if (call.Function > FunctionCode.Cas || (call.Function == FunctionCode.Cas && !CasPair.IsPair(call.Value)))
                return false;
        }

        return true;
    }

    /// <summary>The value that a call leaves in the register.</summary>
    public static OperationValue ValueAfter(in PartitionCall call) => call.Function == FunctionCode.Cas ? CasPair.Of(call.Value).New : call.Value;

    /// <summary>Returns the value that a read returned or a compare-and-set expected.</summary>
    public static OperationValue Seen(in PartitionCall call) => call.Function == FunctionCode.Cas ? CasPair.Of(call.Value).Old : call.Value;
}
