using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

[StructLayout(LayoutKind.Auto)]
internal struct TransactionRow
{
    public long InvokeIndex;

    /// <summary>The completion's index in the history, or -1 where there is none.</summary>
    public long CompleteIndex;

    /// <summary>Position of the invocation among all events.</summary>
    public int Start;

    /// <summary>Position of the completion among all events; <see cref="Call.Never"/> if it is not <see cref="OperationType.Ok"/>.</summary>
    public int End;

    /// <summary>The index of the transaction's first step. Its steps end where the next transaction's begin.</summary>
    public int FirstStep;

    public int Process;

    public int Node;

    public OperationType Outcome;

    /// <summary>The history index shown in reports: the completion's, or else the invocation's.</summary>
    public readonly long Index => CompleteIndex >= 0 ? CompleteIndex : InvokeIndex;
}
